#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Binôme in one command, on Debian 12, Debian 13 or Ubuntu 24.04, as root or with sudo.
#   installer/quickstart.sh run       build, start the training cluster and open the console on it
#                                     (with --optimized: faster programs, from a much longer build)
#   installer/quickstart.sh test      build and pass every test
#   installer/quickstart.sh install   only install what is missing (with --ci: the checkers, too)
# Each can be run again; what is already there is not done twice.
set -Eeuo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
step="reading the command line"

say() { printf '%s\n' "$*"; }
fail()
{
    printf 'quickstart: %s\n' "$*" >&2
    trap - ERR
    exit 1
}
stopped()
{
    printf 'quickstart: stopped while %s (exit status %s). The lines above say why; run the same command again once that is mended.\n' "$step" "$1" >&2
    exit "$1"
}
trap 'stopped $?' ERR

begin()
{
    step=$1
    say "==> $step"
}

usage()
{
    sed -n 's/^#   //p' "${BASH_SOURCE[0]}"
}

check_system()
{
    local id version name
    begin "looking at this system"
    [ -r /etc/os-release ] || fail "there is no /etc/os-release: Debian 12, Debian 13 or Ubuntu 24.04 is needed"
    # shellcheck disable=SC1091
    read -r id version name < <(. /etc/os-release && printf '%s %s %s\n' "${ID:-unknown}" "${VERSION_ID:-?}" "${PRETTY_NAME:-}")
    case $id:$version in
    debian:12 | debian:13 | ubuntu:24.04) say "    $name" ;;
    *) say "    $name: not one of Debian 12, Debian 13, Ubuntu 24.04; trying all the same" ;;
    esac
}

install_packages()
{
    local list packages=$root/installer/linux/packages.sh
    begin "looking for what is missing"
    list=$(bash "$packages" missing "$@")
    if [ -z "$list" ]; then
        say "    nothing"
        return
    fi
    say "    missing: ${list//$'\n'/ }"
    begin "installing packages; no service is started"
    if [ "$(id -u)" = 0 ]; then
        bash "$packages" install "$@"
    elif command -v sudo >/dev/null; then
        sudo bash "$packages" install "$@"
    else
        fail "packages are missing and this is neither root nor a machine with sudo; as root: bash $packages install $*"
    fi
}

# Qt reads and writes UTF-8; a bare container has no locale at all.
use_utf8()
{
    if [ "$(locale charmap 2>/dev/null)" != UTF-8 ]; then export LC_ALL=C.UTF-8; fi
}

# sshd started by root wants this folder, which only its service would make.
allow_sshd()
{
    if [ "$(id -u)" = 0 ]; then install -d -m 0755 /run/sshd; fi
}

# clang needs a third of the time that g++ takes for these sources.
configure()
{
    local preset=$1
    shift
    begin "configuring the preset $preset"
    cmake --preset "$preset" -DCMAKE_CXX_COMPILER=clang++ "$@" >"$root/build/$preset-configure.log" 2>&1 \
        || { cat "$root/build/$preset-configure.log" >&2; false; }
}

# A line every ten seconds instead of one a file: how much is done, and how long the rest will take.
progress()
{
    local line done all left next=0
    while IFS= read -r line; do
        if [[ $line =~ ^\[([0-9]+)/([0-9]+)\] ]]; then
            done=${BASH_REMATCH[1]} all=${BASH_REMATCH[2]}
            if [ "$SECONDS" -lt "$next" ] || [ "$done" = 0 ]; then continue; fi
            next=$((SECONDS + 10))
            left=$(((SECONDS - since) * (all - done) / done))
            if [ $((SECONDS - since)) -lt 5 ]; then continue; fi
            say "    $done of $all steps, about $((left / 60)) min $((left % 60)) s left"
        fi
    done
}

build()
{
    local preset=$1 log=$root/build/$1-build.log since=$SECONDS
    shift
    begin "building on $(nproc) processors"
    cmake --build --preset "$preset" --parallel "$(nproc)" "$@" 2>&1 | tee "$log" | progress \
        || { grep -A 40 -m 1 '^FAILED' "$log" >&2; false; }
    say "    built in $((SECONDS - since)) s"
}

open_console()
{
    local console=$root/build/$1/bin/binome pictures=$root/build/tour
    if [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; then
        begin "starting the training cluster and opening the console on it"
        "$console" --demo
        return
    fi
    begin "taking the tour off screen, since there is no display"
    mkdir -p "$pictures"
    QT_QPA_PLATFORM=offscreen "$console" --demo --tour "$pictures"
    say "The pictures are in $pictures"
}

# build/release/bin is the documented place of the programs. An optimized build replaces these links.
link_programs()
{
    local program
    mkdir -p build/release/bin
    for program; do
        [ -e "build/release/bin/$program" ] || ln -sf "../../quick/bin/$program" build/release/bin/
    done
}

run()
{
    local preset=quick programs=(binome binome-lab binomectl)
    if [ "${1:-}" = --optimized ]; then
        preset=release
        shift
    elif [ -f build/release/bin/binome ] && [ ! -L build/release/bin/binome ]; then
        preset=release # otherwise the programs there would be out of date
    fi
    check_system
    install_packages build run
    configure "$preset" "$@"
    build "$preset" --target "${programs[@]}"
    link_programs "${programs[@]}"
    allow_sshd
    say "    ready after $SECONDS s"
    open_console "$preset"
}

# What failed, once more at the end: in a long log nobody finds it again.
failed_tests()
{
    local code=$1
    say "==> what the failed tests said"
    grep -h -A 4 '^FAIL!' build/test/Testing/first-run.log | head -n 60 || true
    stopped "$code"
}

run_tests()
{
    check_system
    install_packages build run test
    configure test "$@"
    build test
    allow_sshd
    begin "running every test"
    tests/run.sh test || failed_tests $?
}

cd "$root"
mkdir -p build
use_utf8
command=${1:-}
[ $# -eq 0 ] || shift
case $command in
run) run "$@" ;;
test) run_tests "$@" ;;
install)
    check_system
    purposes=(build run test)
    if [ "${1:-}" = --ci ]; then purposes+=(ci package); fi
    install_packages "${purposes[@]}"
    ;;
-h | --help | help) usage ;;
*)
    usage >&2
    fail "say run, test or install"
    ;;
esac

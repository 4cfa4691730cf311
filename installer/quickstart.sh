#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds, runs and tests Binôme on Debian 12, Debian 13 or Ubuntu 24.04, with GCC 16 and CMake 4.4 in the PATH.
# Run it as root or with sudo.
#   installer/quickstart.sh run        build, and open the training cluster; without a display, run a short demo
#       --optimized                    build faster programs, which takes much longer
#       --tour                         save a screenshot of every page instead, in build/tour
#   installer/quickstart.sh test       build, and run the short tests, which need no root
#       --long                         also run the long tests, and each family of actions live, on real Pacemaker and DRBD too
#       --all                          also run the remaining live cases
#       --sanitized                    use the address and undefined-behaviour sanitizers, as CI does
#   installer/quickstart.sh configure  only configure the build for the tests
#   installer/quickstart.sh build      only build the tests; --short builds only the short ones
#   installer/quickstart.sh install    only install the missing packages; --ci adds those that CI needs
# Other options go to CMake. A repeated command continues where the previous one stopped.
set -Eeuo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
step="reading the command line"
programs=(binome binome-lab binomectl)

say() { printf '%s\n' "$*"; }
fail()
{
    printf 'quickstart: %s\n' "$*" >&2
    trap - ERR
    exit 1
}
stopped()
{
    printf 'quickstart: failed while %s (exit status %s). Fix the error shown above, then run the same command again.\n' "$step" "$1" >&2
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
    begin "checking the system"
    [ -r /etc/os-release ] || fail "cannot identify the system, because /etc/os-release is missing. Use Debian 12, Debian 13 or Ubuntu 24.04."
    # shellcheck disable=SC1091
    read -r id version name < <(. /etc/os-release && printf '%s %s %s\n' "${ID:-unknown}" "${VERSION_ID:-?}" "${PRETTY_NAME:-}")
    case $id:$version in
    debian:12 | debian:13 | ubuntu:24.04) say "    $name" ;;
    *) say "    $name is not supported (use Debian 12, Debian 13 or Ubuntu 24.04); continuing anyway" ;;
    esac
    require_version GCC 16 "$(g++ -dumpfullversion 2>/dev/null || true)"
    require_version CMake 4.4 "$(cmake --version 2>/dev/null | sed -n 's/^cmake version //p' || true)"
}

# require_version NAME LEAST FOUND. These distributions have only older versions, so nothing is installed.
require_version()
{
    printf '%s\n' "$2" "${3:-0}" | sort --version-sort --check=quiet \
        || fail "$1 $2 or later is required, but the PATH has ${3:-none}. Install it, then run the same command again."
}

install_packages()
{
    local list packages=$root/installer/linux/packages.sh
    begin "checking the required packages"
    list=$(bash "$packages" missing "$@")
    if [ -z "$list" ]; then
        say "    all are installed"
        return
    fi
    say "    missing: ${list//$'\n'/ }"
    begin "installing packages (no service is started)"
    if [ "$(id -u)" = 0 ]; then
        bash "$packages" install "$@"
    elif command -v sudo >/dev/null; then
        sudo bash "$packages" install "$@"
    else
        fail "cannot install the missing packages without root or sudo. Run this as root: bash $packages install $*"
    fi
}

# Qt reads and writes UTF-8; a bare container has no locale at all.
use_utf8()
{
    if [ "$(locale charmap 2>/dev/null)" != UTF-8 ]; then export LC_ALL=C.UTF-8; fi
}

# When root starts sshd, it requires this folder. Normally its service creates it.
allow_sshd()
{
    if [ "$(id -u)" = 0 ]; then install -d -m 0755 /run/sshd; fi
}

configure()
{
    local preset=$1
    shift
    begin "configuring the preset $preset"
    cmake --preset "$preset" "$@" >"$root/build/$preset-configure.log" 2>&1 \
        || { cat "$root/build/$preset-configure.log" >&2; false; }
}

# Replaces ninja's line per file with an estimate every ten seconds.
progress()
{
    local line finished all left next=$((SECONDS + 10))
    while IFS= read -r line; do
        if [[ $line =~ ^\[([1-9][0-9]*)/([0-9]+)\] ]] && [ "$SECONDS" -ge "$next" ]; then
            finished=${BASH_REMATCH[1]} all=${BASH_REMATCH[2]} next=$((SECONDS + 10))
            left=$(((SECONDS - since) * (all - finished) / finished))
            say "    $finished of $all steps, about $((left / 60)) min $((left % 60)) s left"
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

# Scripts written for earlier versions look for the programs in these folders. An optimized build replaces its links.
link_programs()
{
    local program
    mkdir -p build/{quick,release}/bin
    for program in "${programs[@]}"; do
        ln -sf "../../test/bin/$program" build/quick/bin/
        [ -e "build/release/bin/$program" ] || ln -sf "../../test/bin/$program" build/release/bin/
    done
}

run()
{
    local preset=test tour='' option cmake_options=()
    # Once an optimized build exists, it must be kept up to date.
    if [ -f build/release/bin/binome ] && [ ! -L build/release/bin/binome ]; then preset=release; fi
    for option; do
        case $option in
        --optimized) preset=release ;;
        --tour) tour=$root/build/tour ;;
        *) cmake_options+=("$option") ;;
        esac
    done
    check_system
    install_packages build run
    configure "$preset" "${cmake_options[@]}"
    build "$preset" --target "${programs[@]}"
    [ "$preset" != test ] || link_programs
    allow_sshd
    say "    ready after $SECONDS s; the programs are in build/$preset/bin"
    if [ -n "$tour" ]; then
        begin "saving a screenshot of every page"
        QT_QPA_PLATFORM=offscreen "build/$preset/bin/binome" --demo --tour "$tour"
    elif [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; then
        begin "opening the training cluster"
        "build/$preset/bin/binome" --demo
    else
        begin "running the demo in the terminal, because there is no display"
        installer/demo.sh "build/$preset/bin" "$root/build/demo"
    fi
}

# test_steps LAST_STEP OPTION...: configures, builds and tests, as far as LAST_STEP.
test_steps()
{
    local last=$1 preset=test purposes=(build run test) option cmake_options=() status=0 target=all selection=()
    [ "$last" != test ] || target=short_tests selection=(--short)
    for option in "${@:2}"; do
        case $option in
        --all) target=all selection=() ;;
        --long) target=all selection=(--long) ;;
        --short) target=short_tests selection=(--short) ;;
        --sanitized) preset=asan purposes+=(sanitize) ;;
        *) cmake_options+=("$option") ;;
        esac
    done
    check_system
    install_packages "${purposes[@]}"
    configure "$preset" "${cmake_options[@]}"
    [ "$last" != configure ] || return 0
    build "$preset" --target "$target"
    allow_sshd
    [ "$last" != build ] || return 0
    begin "running the tests"
    tests/run.sh "$preset" "${selection[@]}" || status=$?
    [ "$status" != 0 ] || return 0
    # The failures are hard to find in a long log.
    grep -ah -A 4 '^FAIL!' "build/$preset/Testing/first-run.log" | head -n 60 || true
    stopped "$status"
}

cd "$root"
mkdir -p build
use_utf8
command=${1:-}
[ $# -eq 0 ] || shift
case $command in
run) run "$@" ;;
configure | build | test) test_steps "$command" "$@" ;;
install)
    check_system
    purposes=(build run test)
    if [ "${1:-}" = --ci ]; then purposes+=(sanitize ci package); fi
    install_packages "${purposes[@]}"
    ;;
-h | --help | help) usage ;;
*)
    usage >&2
    fail "unknown command \"$command\". Use one of the commands above."
    ;;
esac

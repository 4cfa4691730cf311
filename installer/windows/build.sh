#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds Binôme for Windows x86-64 on Debian 12:
#   installer/windows/build.sh              toolchain, programs, installer and ZIP, in build/windows
#   installer/windows/build.sh toolchain    only the toolchain
#   installer/windows/build.sh check        also test the installer and the programs under Wine, on a training cluster
#   installer/windows/build.sh try SETUP ZIP LINUX_PROGRAMS   the same tests, on files that are already built
#   installer/windows/build.sh test         also run every test that works on Windows
#   installer/windows/build.sh ready        only check whether the toolchain is cached (exit code 0)
#   installer/windows/build.sh install      install the Debian packages that are needed, as root or with sudo
#   BINOME_WINDOWS_CACHE   where the toolchain is kept; default: XDG_CACHE_HOME/binome-windows
#   BINOME_JOBS            parallel jobs; default: one per processor
# Each part of the toolchain is cached under the checksum of its recipe. The first run takes almost
# an hour of CPU time, nearly all of it for Qt. Later runs take a few minutes.
set -Eeuo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)
cache=${BINOME_WINDOWS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/binome-windows}
jobs=${BINOME_JOBS:-$(nproc)}
results=$root/build/windows
parts=(headers openssl libssh openipmi qtbase qcustomplot qscintilla)
packages=(g++-mingw-w64-x86-64-posix libz-mingw-w64-dev ninja-build make perl tcl dpkg-dev qt6-base-dev
    qt6-base-dev-tools qt6-l10n-tools qt6-tools-dev qt6-tools-dev-tools qt6-translations-l10n libexpected-dev
    librsvg2-bin icoutils nsis zip)
test_packages=(wine wine64 xvfb xauth fonts-liberation unzip)

# shellcheck source=parts.sh
. "$here/parts.sh"

fail()
{
    printf 'build.sh: %s\n' "$*" >&2
    exit 1
}

missing_packages()
{
    local package
    for package in "$@"; do
        dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q ' installed$' || echo "$package"
    done
}

check_packages()
{
    local missing
    missing=$(missing_packages "$@")
    [ -z "$missing" ] || fail "missing: ${missing//$'\n'/ } (run installer/windows/build.sh install as root)"
}

toolchain_ready()
{
    local part
    [ -d "$cache/sources" ] || return 1
    for part in "${parts[@]}"; do
        [ -e "$(part_folder "$part")/.done" ] || return 1
    done
}

build_toolchain()
{
    local part
    mkdir -p "$cache"
    # shellcheck disable=SC2046 # word splitting is intended
    time "$here/sources.sh" "$cache/sources" $(for part in "${parts[@]}"; do part_field "$part" sources; done)
    for part in "${parts[@]}"; do
        build_part "$part"
    done
}

configure_programs()
{
    local part pkgconfig=
    for part in libssh openipmi; do
        pkgconfig=${pkgconfig:+$pkgconfig:}$(part_folder "$part")/lib/pkgconfig
    done
    # shellcheck disable=SC2046
    PKG_CONFIG_LIBDIR=$pkgconfig PKG_CONFIG_PATH='' cmake -G Ninja -S "$root" -B "$results" \
        -DCMAKE_TOOLCHAIN_FILE="$(part_folder qtbase)/lib/cmake/Qt6/qt.toolchain.cmake" \
        -DQT_CHAINLOAD_TOOLCHAIN_FILE="$(toolchain)" -DBINOME_PREFIXES="$(prefixes "${parts[@]}")" \
        -DQT_HOST_PATH=/usr -DQT_HOST_PATH_CMAKE_DIR=/usr/lib/x86_64-linux-gnu/cmake \
        -DQt6LinguistTools_DIR=/usr/lib/x86_64-linux-gnu/cmake/Qt6LinguistTools \
        -DCMAKE_CROSSCOMPILING_EMULATOR="$here/wine.sh" -DBINOME_TOGETHER=ON \
        -DCMAKE_BUILD_TYPE=Release -DCMAKE_CXX_FLAGS_RELEASE="-O1 -DNDEBUG" "$@"
}

# An .exe that imports a DLL that Windows lacks does not start. Wine can hide this, because it has extra DLLs.
check_libraries()
{
    local wanted foreign
    wanted=$(x86_64-w64-mingw32-objdump -p "$@" | sed -n 's/^[ \t]*DLL Name: //p' | tr '[:upper:]' '[:lower:]' | sort -u)
    foreign=$(grep -Fxv -f "$here/system-dlls.txt" <<<"$wanted" || true)
    [ -z "$foreign" ] || fail "not a Windows system library: ${foreign//$'\n'/ } (see system-dlls.txt)"
}

version() { sed -n 's/^project(binome VERSION \([0-9.]*\).*/\1/p' "$root/CMakeLists.txt"; }

# The installer and the ZIP contain the same programs. The ZIP version stores its data in its own folder.
make_packages()
{
    local payload=$results/payload name
    name=binome-$(version)-windows-x86-64
    rm -rf "$payload" "${results:?}/$name"
    mkdir -p "$payload"
    cp "$results/bin/binome.exe" "$results/bin/binomectl.exe" "$payload/"
    x86_64-w64-mingw32-strip "$payload"/*.exe
    check_libraries "$payload"/*.exe
    cp "$root/LICENSE" "$payload/LICENSE.txt"
    "$here/nsis.sh" "$(version)" "$payload" "$results/$name-setup.exe" "$results/gui/binome.ico"
    cp -r "$payload" "$results/$name"
    mkdir "$results/$name/binome-data"
    sed 's/$/\r/' "$here/portable.txt" >"$results/$name/binome-data/README.txt"
    (cd "$results" && rm -f "$name.zip" && zip -q -r "$name.zip" "$name")
    ls -l "$results/$name-setup.exe" "$results/$name.zip"
}

build_programs()
{
    local made_by
    made_by=$(toolchain && prefixes "${parts[@]}")
    # Objects from another toolchain are incompatible with this one.
    [ "$(cat "$results/toolchain" 2>/dev/null)" = "$made_by" ] || rm -rf "$results"
    mkdir -p "$results"
    echo "$made_by" >"$results/toolchain"
    configure_programs "$@" >"$results/configure.log" 2>&1 || {
        tail -n 30 "$results/configure.log" >&2
        fail "configuration failed; CMake's full output is in $results/configure.log"
    }
    time cmake --build "$results" --parallel "$jobs"
    time make_packages
}

# Run every check, even if an earlier one failed.
failed=()
try()
{
    local what=$1
    shift
    echo "=== $what"
    time "$@" || failed+=("$what")
    "$here/wine.sh" --settle || echo "    a process is still running under Wine"
}
report_failures() { [ ${#failed[@]} = 0 ] || fail "failed: $(printf '%s; ' "${failed[@]}")"; }

# try_installer SETUP ZIP: the ZIP also supplies the programs of the older installer that setup-check.sh builds.
try_installer()
{
    local unpacked status=0
    unpacked=$(mktemp -d)
    unzip -q "$2" -d "$unpacked/zip" && cp -r "$unpacked"/zip/* "$unpacked/payload" && rm -r "$unpacked/payload/binome-data" \
        && xvfb-run -a "$here/setup-check.sh" "$1" "$unpacked/payload" "$unpacked"/zip/* || status=$?
    rm -rf "$unpacked"
    return "$status"
}
try_on_lab() { try "the programs on a local training cluster" xvfb-run -a "$here/lab.sh" "$@"; }

check_programs()
{
    local name lab_programs=$root/build/test/bin
    [ -x "$lab_programs/binome-lab" ] || lab_programs=$root/build/asan/bin
    name=$results/binome-$(version)-windows-x86-64
    try "the installer" try_installer "$name-setup.exe" "$name.zip"
    if [ -x "$lab_programs/binome-lab" ]; then
        try_on_lab "$lab_programs" "$name-setup.exe"
    else
        echo "=== not run: the training cluster check (binome-lab is missing from build/test; installer/quickstart.sh test builds it)"
    fi
}

install_packages()
{
    local sudo=
    [ "$(id -u)" = 0 ] || sudo=sudo
    $sudo apt-get install --yes --no-install-recommends "$@"
}

case ${1:-} in
'')
    check_packages "${packages[@]}"
    build_toolchain
    build_programs -DBUILD_TESTING=OFF
    ;;
toolchain)
    check_packages "${packages[@]}"
    build_toolchain
    ;;
check)
    check_packages "${packages[@]}" "${test_packages[@]}"
    build_toolchain
    build_programs -DBUILD_TESTING=OFF
    check_programs
    report_failures
    ;;
try)
    [ $# = 4 ] || fail "usage: build.sh try SETUP ZIP LINUX_PROGRAMS"
    check_packages "${packages[@]}" "${test_packages[@]}"
    try "the installer" try_installer "$2" "$3"
    try_on_lab "$4" "$2"
    report_failures
    ;;
test)
    check_packages "${packages[@]}" "${test_packages[@]}"
    build_toolchain
    build_programs -DBUILD_TESTING=ON
    check_programs
    try "the tests" xvfb-run -a ctest --test-dir "$results" --output-on-failure --timeout 300 --parallel "$((2 * jobs))"
    report_failures
    ;;
ready) toolchain_ready ;;
install)
    mapfile -t missing < <(missing_packages "${packages[@]}" "${test_packages[@]}")
    [ ${#missing[@]} = 0 ] || install_packages "${missing[@]}"
    ;;
*) sed -n 's/^#   //p' "${BASH_SOURCE[0]}" >&2 && exit 2 ;;
esac

#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The steps of installer/release, which runs this script in the unpacked source archive. Requires root.
#   downloads.sh make TARGET FOLDER    builds the target's downloads into the empty FOLDER
#   downloads.sh try TARGET MADE       installs and runs the downloads in MADE/TARGET
# The targets for arm64 and Windows are tried on the training cluster of the amd64 packages, which must be in MADE too.
set -Eeuo pipefail

sources=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cache=${BINOME_RELEASE_CACHE:?installer/release sets it}
scratch=$cache/scratch # kept after a failure, for its logs
declare -A suites=([debian12]=bookworm [debian13]=trixie)
# shellcheck source=linux/roots.sh
source "$sources/installer/linux/roots.sh"

install_packages() { "$sources/installer/linux/packages.sh" install "$@"; }

copy_sources()
{
    rm -rf "$1/binome"
    mkdir "$1/binome"
    tar -C "$sources" --exclude=./build --exclude=./.git -cf - . | tar -C "$1/binome" -xf -
}

# prepare_build_root TARGET ROOT: the root is kept, with its compiler cache, so that an interrupted build continues
# where it was, and a fix does not compile everything again.
prepare_build_root()
{
    local root=$2 libraries=build contents
    [[ $1 != *-arm64 ]] || libraries=arm64
    contents=$(g++ --version && cmake --version &&
        awk -v libraries="$libraries" '$1 == libraries || $1 == "package" { print $2 }' "$sources/installer/linux/packages.list")
    [ "$(cat "$root/complete" 2>/dev/null)" != "$contents" ] || return 0
    rm -f "$root/complete"
    make_root "${suites[${1%-arm64}]}" "$root"
    add_toolchain "$root"
    copy_sources "$root"
    [ "$libraries" != arm64 ] || in_root "$root" dpkg --add-architecture arm64
    in_root "$root" installer/linux/packages.sh install "$libraries" package
    in_root "$root" DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends ccache >/dev/null
    in_root "$root" apt-get clean
    echo "$contents" >"$root/complete"
}

# make_debs TARGET FOLDER [ARGUMENT_OF_DEB_SH]
make_debs()
{
    local root=$cache/roots/$1
    install_packages release
    mkdir -p "$cache/roots"
    prepare_build_root "$1" "$root"
    copy_sources "$root"
    find "$root/tmp" -mindepth 1 -delete # a killed build leaves its folder
    in_root "$root" LC_ALL=C.UTF-8 CCACHE_DIR=/var/cache/ccache DEB_BUILD_OPTIONS="${DEB_BUILD_OPTIONS:-}" \
        installer/linux/deb.sh "${@:3}"
    cp "$root"/binome/build/packages/*.deb "$2"
}

# try_debs TARGET DEB...
try_debs()
{
    install_packages release
    make_root "${suites[${1%-arm64}]}" "$scratch/root"
    rm -rf "$cache/pictures/$1"
    "$sources/installer/linux/deb-check.sh" "$scratch/root" "$cache/pictures/$1" "${@:2}"
}

make_windows()
{
    "$sources/installer/windows/build.sh" install
    "$sources/installer/windows/build.sh"
    cp "$sources"/build/windows/binome-*-windows-x86-64{-setup.exe,.zip} "$1"
}

try_windows()
{
    local deb
    install_packages build run
    "$sources/installer/windows/build.sh" install
    for deb in "$1"/debian12/binome-{cli,lab}_*.deb; do dpkg-deb -x "$deb" "$scratch/linux"; done
    "$sources/installer/windows/build.sh" try "$1"/windows/*-setup.exe "$1"/windows/*.zip "$scratch/linux/usr/bin"
}

# Every other download is built from this archive, so configuring it is enough.
try_source()
{
    install_packages build
    tar -C "$scratch" --strip-components=1 -xzf "$1"/source/*.tar.gz
    cmake -S "$scratch" --preset release >"$scratch/configure.log" 2>&1 || { cat "$scratch/configure.log" && return 1; }
}

rm -rf --one-file-system "$scratch"
mkdir -p "$scratch"
case "$# ${1:-} ${2:-}" in
"3 try source") try_source "$3" ;;
"3 make debian1"[23]) make_debs "$2" "$3" ;;
"3 try debian1"[23]) try_debs "$2" "$3/$2"/*.deb ;;
"3 make debian1"[23]-arm64) make_debs "$2" "$3" arm64 ;;
"3 try debian1"[23]-arm64) try_debs "$2" "$3/$2"/*.deb "$3/${2%-arm64}"/binome-lab_*.deb ;;
"3 make windows") make_windows "$3" ;;
"3 try windows") try_windows "$3" ;;
*) sed -n 's/^#   //p' "${BASH_SOURCE[0]}" >&2 && exit 64 ;;
esac
rm -rf --one-file-system "$scratch"

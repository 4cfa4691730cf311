#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds the packages binome, binome-cli and binome-lab for the current distribution, in build/packages.
#   deb.sh            build them; missing dependencies are listed, not installed
#   deb.sh install    install missing dependencies first, as root (no service is started)
#   deb.sh arm64      cross-compile binome-cli only, in a root that installer/downloads.sh has prepared
#   deb.sh built BUILD_FOLDER   package an existing build, even an unoptimised one, to test the packaging
# The tree is copied first, because Debian's tools need their folder at the top level and write next to it.
set -Eeuo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
results=$root/build/packages
purposes=(build package) cross=()

fail()
{
    printf 'deb.sh: %s\n' "$*" >&2
    exit 1
}

case ${1:-} in
install) bash "$root/installer/linux/packages.sh" install build package ;;
'') ;;
arm64)
    purposes=(arm64 package)
    export DEB_BUILD_OPTIONS="${DEB_BUILD_OPTIONS:-} nocheck"
    cross=(--host-arch arm64 '--build-profiles=cross,pkg.binome.cli-only')
    ;;
built)
    BINOME_BUILT=$(cd "${2:?which build folder?}" && pwd)
    results=$root/build/packages-tried # not for release
    export BINOME_BUILT DEB_BUILD_OPTIONS=noautodbgsym
    ;;
*) fail "usage: deb.sh [install | arm64 | built BUILD_FOLDER]" ;;
esac

missing=$(bash "$root/installer/linux/packages.sh" missing "${purposes[@]}")
[ -z "$missing" ] || fail "missing: ${missing//$'\n'/ } (as root, run installer/linux/packages.sh install ${purposes[*]})"

# shellcheck disable=SC1091
distribution=$(. /etc/os-release && printf '%s%s' "$ID" "${VERSION_ID:-}")
version=$(sed -n 's/^project(binome VERSION \([0-9.]*\).*/\1/p' "$root/CMakeLists.txt")
[ -n "$version" ] || fail "no version found in CMakeLists.txt"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/binome" "$results"
tar -C "$root" --exclude=./build --exclude=./.git -cf - . | tar -C "$work/binome" -xf -
mv "$work/binome/installer/linux/debian" "$work/binome/debian"
# The date of the newest release is the same in every clone and in the source archive, unlike the times of the files.
day=$(sed -En '/^## .* - [0-9]{4}-[0-9]{2}-[0-9]{2}$/ { s/.* - //p; q }' "$root/CHANGELOG.md")
[ -n "$day" ] || fail "no dated release found in CHANGELOG.md"
sed -i "s/@VERSION@/$version~$distribution/; s/@DATE@/$(date -u -R -d "$day")/" "$work/binome/debian/changelog"

# Prints a value of project.conf, escaped for the replacement of sed.
address() { sed -n "/^$1=/ { s///; s/[\\&|]/\\\\&/g; p }" "$root/installer/project.conf"; }
home_page=$(address home_page) contact=$(address contact)
[ -z "$home_page" ] || sed -i "s|^Maintainer: .*|&\nHomepage: $home_page|" "$work/binome/debian/control"
[ -z "$contact" ] || sed -i "s|<maintainers@binome.example>|<$contact>|" "$work/binome/debian"/{control,changelog}

cd "$work/binome"
# dpkg does not know a GCC or a CMake that is installed outside the packages. CMake checks their versions.
dpkg-buildpackage --no-check-builddeps --build=binary --no-sign --jobs="$(nproc)" "${cross[@]}"
rm -f "$results"/*.deb
mv "$work"/*.deb "$results"
# Without a home page, the metainfo has no "url". Newer lintian versions warn about that, and older ones fail on a tag
# that they do not know.
suppressed=()
if [ -z "$home_page" ] && lintian-explain-tags appstream-metadata-validation-failed >/dev/null 2>&1; then
    suppressed=(--suppress-tags appstream-metadata-validation-failed)
fi
# See cmake/options.cmake.
if grep -qs '^BINOME_SANITIZE:[A-Z]*=.' "${BINOME_BUILT:-none}/CMakeCache.txt"; then
    suppressed+=(--suppress-tags hardening-no-pie)
fi
lintian --fail-on error,warning --tag-display-limit 0 "${suppressed[@]}" "$results"/*.deb \
    || fail "lintian reported problems; see its output above"
ls -l "$results"

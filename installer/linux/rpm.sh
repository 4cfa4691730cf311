#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Builds the .rpm packages binome and binome-lab, in build/packages. Meant for an rpm-based distribution.
# If rpmbuild runs on another one, such as Debian, the result can only be queried, unpacked and started,
# because the libraries have other names there.
#   rpm.sh                      build them from the sources
#   rpm.sh built BUILD_FOLDER   package an existing build, to test the packaging
set -Eeuo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
results=$root/build/packages

fail()
{
    printf 'rpm.sh: %s\n' "$*" >&2
    exit 1
}

command -v rpmbuild >/dev/null || fail "rpmbuild is missing (package rpm-build, or rpm on Debian)"
options=()
case ${1:-} in
built)
    options+=(--define "built $(cd "${2:?which build folder?}" && pwd)" --define "_binary_payload w1.gzdio")
    results=$root/build/packages-tried # not for release
    ;;
'') ;;
*) fail "usage: rpm.sh [built BUILD_FOLDER]" ;;
esac
version=$(sed -n 's/^project(binome VERSION \([0-9.]*\).*/\1/p' "$root/CMakeLists.txt")
[ -n "$version" ] || fail "no version found in CMakeLists.txt"
home_page=$(sed -n 's/^home_page=//p' "$root/installer/project.conf")
[ -z "$home_page" ] || options+=(--define "home_page ${home_page//%/%%}")

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/SOURCES" "$results"
tar -C "$root" --exclude=./build --exclude=./.git --transform "s,^\.,binome-$version," \
    -czf "$work/SOURCES/binome-$version.tar.gz" .
# Without an rpm database, rpmbuild cannot check the build dependencies. CMake still checks them.
[ -e /var/lib/rpm/rpmdb.sqlite ] || [ -e /usr/lib/sysimage/rpm/rpmdb.sqlite ] || options+=(--nodeps)
rpmbuild -bb --define "_topdir $work" --define "binome_version $version" "${options[@]}" \
    "$root/installer/linux/rpm/binome.spec"
rm -f "$results"/*.rpm
find "$work/RPMS" -name '*.rpm' -exec mv {} "$results" \;
ls -l "$results"

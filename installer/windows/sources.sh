#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Fetches the Debian source packages of the Windows build from the archives that this machine uses for
# its binary packages. The configuration of apt is read, but not changed.
#   sources.sh FOLDER PACKAGE/SUITE...
# Unpacks the newest version in SUITE or SUITE-security into FOLDER/PACKAGE, and writes that version to
# FOLDER/PACKAGE.version. The libraries are linked statically, so a missing security update is an error.
set -Eeuo pipefail

folder=${1:?the folder to unpack into}
shift
state=$folder/.apt
mkdir -p "$state/parts" "$state/lists/partial"

fail()
{
    printf 'sources.sh: %s\n' "$*" >&2
    exit 1
}

# The archive from which this machine installs a suite.
archive_of()
{
    # shellcheck disable=SC2016 # apt's own fields
    apt-get indextargets --no-release-info --format '$(RELEASE) $(REPO_URI)' | awk -v suite="$1" '
        $1 == suite && !found++ { print $2 }'
}

main=$(archive_of bookworm)
security=$(archive_of bookworm-security)
[ -n "$main" ] || fail "no Debian 12 (bookworm) archive in /etc/apt: the Windows build is made on Debian 12"
[ -n "$security" ] || fail "no bookworm-security archive in /etc/apt"

cat >"$state/parts/sources.sources" <<STANZAS
Types: deb-src
URIs: $main
Suites: bookworm trixie
Components: main
Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg

Types: deb-src
URIs: $security
Suites: bookworm-security trixie-security
Components: main
Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg
STANZAS

private=(-o Dir::Etc::sourcelist=/dev/null -o Dir::Etc::sourceparts="$state/parts" -o Dir::State::lists="$state/lists"
    -o Dir::Cache="$state" -o APT::Sandbox::User="$(id -un)")

newest_version()
{
    local package=$1 suite=$2 version newest=
    while read -r version; do
        if dpkg --compare-versions "$version" gt "$newest"; then newest=$version; fi
    done < <(apt-cache "${private[@]}" madison "$package" | awk -v package="$package" -v suite="$suite" '
        $1 == package && $6 ~ "^" suite "(-security)?/" { print $3 }')
    echo "$newest"
}

fetch()
{
    local package=${1%/*} suite=${1#*/} version unpack
    version=$(newest_version "$package" "$suite")
    [ -n "$version" ] || fail "$suite has no source package $package"
    [ "$(cat "$folder/$package.version" 2>/dev/null)" != "$version" ] || return 0
    unpack=$(mktemp -d "$folder/.unpack.XXXXXX")
    # --only-source: otherwise apt resolves the name through the installed binary package.
    (cd "$unpack" && apt-get -qq "${private[@]}" source --only-source "$package=$version") \
        || fail "cannot download the source of $package $version"
    rm -rf "${folder:?}/$package"
    find "$unpack" -mindepth 1 -maxdepth 1 -type d -exec mv {} "$folder/$package" \;
    echo "$version" >"$folder/$package.version"
    rm -rf "$unpack"
}

apt-get -qq "${private[@]}" update --error-on=any || fail "cannot read the lists of source packages"
for wanted in "$@"; do
    fetch "$wanted"
done

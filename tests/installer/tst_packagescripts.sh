#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_packagescripts.sh SOURCE_FOLDER: what deb.sh hands to Debian's tools, and how an upgrade treats the watcher.
# Debian's tools and systemd are stand-ins.
# shellcheck disable=SC2016 # the stand-ins expand their variables
set -uo pipefail

linux=$1/installer/linux
work=$(mktemp -d)
export test_folder=$work # for the stand-ins; deb.sh has its own $work
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/{bin,systemd}
PATH=$work/bin:$PATH
failures=0

wrong()
{
    printf 'FAIL  %s\n' "$*"
    failures=$((failures + 1))
}
stub() { printf '#!/bin/sh\n%s\n' "$2" >"$work/bin/$1" && chmod +x "$work/bin/$1"; }

stub dpkg-buildpackage 'cp debian/changelog debian/control "$test_folder" && touch ../binome.deb'
stub lintian :
stub lintian-explain-tags false
# package CLONE_TIME ADDRESSES
package()
{
    rm -rf "$work"/{tree,changelog,control}
    mkdir -p "$work/tree/installer/linux"
    cp -r "$linux"/{deb.sh,debian} "$work/tree/installer/linux"
    : >"$work/tree/installer/linux/packages.sh"
    printf '%b' "$2" >"$work/tree/installer/project.conf"
    echo 'project(binome VERSION 1.2.3)' >"$work/tree/CMakeLists.txt"
    printf '## Unreleased\n\n## 1.2.3 - 2026-01-02\n\n## 1.2.2 - 2025-12-01\n' >"$work/tree/CHANGELOG.md"
    touch -d "$1" "$work/tree/CHANGELOG.md"
    bash "$work/tree/installer/linux/deb.sh" >/dev/null || wrong "deb.sh failed"
}
for cloned in 2026-03-04 2026-05-06; do
    package "$cloned" 'home_page=\ncontact=\n'
    grep -q '>  Fri, 02 Jan 2026 00:00:00 +0000$' "$work/changelog" || wrong "a clone of $cloned has another date"
done
! grep -q '^Homepage' "$work/control" || wrong "an unset home page is in the package"
package 2026-03-04 'home_page=https://example.org/?a&b\ncontact=r&d@example.org\n'
grep -qxF 'Homepage: https://example.org/?a&b' "$work/control" || wrong "the home page is not in the package"
grep -q '^Maintainer: .*<r&d@example.org>$' "$work/control" || wrong "the contact is not the maintainer"
grep -qF '<r&d@example.org>  ' "$work/changelog" || wrong "the contact is not in the changelog"

# The watcher runs while the file "running" exists. Like a real one, it can exit soon after a successful start.
stub sleep '[ "$fault" != exits ] || rm -f "$test_folder/running"'
stub systemctl 'case $1 in
is-active) [ -e "$test_folder/running" ] ;;
try-restart) [ "$fault" != fails ] || { rm -f "$test_folder/running"; exit 1; } ;;
esac'
in_work() { sed "s|/run/systemd/system|$work/systemd|"; }
sed 's/^#DEBHELPER#$/systemctl try-restart binome-watch.service || true/' "$linux/debian/binome-cli.postinst" | in_work >"$work/deb"
sed -n '/^%post$/,/^%preun$/{/^%/!p}' "$linux/rpm/binome.spec" | in_work >"$work/rpm"
upgrade()
{
    case $1 in
    deb) sh "$work/deb" configure 1.2.2 ;;
    rpm) sh "$work/rpm" 2 ;;
    esac 2>"$work/said"
}
export fault
for format in deb rpm; do
    touch "$work/running"
    fault=none
    upgrade "$format" || wrong "$format: a good restart fails the upgrade"
    for fault in fails exits; do
        touch "$work/running"
        ! upgrade "$format" || wrong "$format: the upgrade succeeds although the watcher $fault"
        grep -q 'no alerts are sent' "$work/said" || wrong "$format: no message when the watcher $fault"
    done
    rm -f "$work/running"
    upgrade "$format" || wrong "$format: a watcher that was not running fails the upgrade"
done
exit "$((failures > 0))"

#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_releasecheck.sh SOURCE_FOLDER: the release check accepts a tree that is ready, names each fault, and changes
# nothing.
set -uo pipefail
command -v git >/dev/null || { echo 'not run: git is not installed'; exit 77; }

script=$1/installer/release-check
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export BINOME_RELEASE_ROOT=$work/tree
export GIT_CONFIG_GLOBAL=/dev/null
failures=0

wrong()
{
    printf 'FAIL  %s\n' "$*"
    failures=$((failures + 1))
}
commit() { git -C "$work/tree" add -A && git -C "$work/tree" -c user.name=t -c user.email=t@t commit -qm t --allow-empty; }

# A tree that is ready to be released as 1.2.3.
ready()
{
    rm -rf "$work/tree"
    mkdir -p "$work/tree"/{installer/linux/debian,installer/linux/rpm,resources,translations,build/packages,build/windows}
    cd "$work/tree" || exit 1
    echo 'project(binome VERSION 1.2.3 DESCRIPTION "x" LANGUAGES CXX)' >CMakeLists.txt
    printf '## Unreleased\n\n## 1.2.3 - 2026-01-02\n\n* A thing.\n' >CHANGELOG.md
    echo 'binome (@VERSION@) unstable; urgency=medium' >installer/linux/debian/changelog
    echo 'Version:        %{binome_version}' >installer/linux/rpm/binome.spec
    echo '<release version="1.2.3" date="2026-01-02"/>' >resources/x.metainfo.xml
    echo '<translation>oui</translation>' >translations/fr.ts
    echo /build/ >.gitignore
    echo '{"code": "m1", "text": "One"}' >translations/messages.jsonl
    echo 'm1 0123abcd' >translations/released-messages.txt
    touch build/packages/binome{,-cli,-lab}_1.2.3~debian{12,13}_amd64.deb
    touch build/windows/binome-1.2.3-windows-x86-64{-setup.exe,.zip}
    git init -q . && commit
    echo "setup $(git rev-parse HEAD)" >build/whole-stack.passed
}
refused()
{
    local output
    if output=$("$script"); then wrong "$1: passed"; fi
    [ "$(grep -c '^FAIL' <<<"$output")" = 1 ] || wrong "$1: not the one thing: $output"
    grep -q "^FAIL.*$2" <<<"$output" || wrong "$1: not named: $output"
}

ready
before=$(find "$work/tree" -not -path '*/.git/*' -type f -exec cksum {} + | sort)
"$script" >"$work/said" || wrong "a tree that is ready is refused: $(cat "$work/said")"
[ "$before" = "$(find "$work/tree" -not -path '*/.git/*' -type f -exec cksum {} + | sort)" ] || wrong "it changed something"

ready; sed -i 's/1\.2\.3 - 2026-01-02/1.2.4 - 2026-01-02/' CHANGELOG.md; commit
refused "the changelog is of another version" "CHANGELOG.md has a dated section for 1.2.3"
ready; sed -i 's/^## Unreleased/&\n\n* A new thing./' CHANGELOG.md; commit
refused "something is unreleased" "under Unreleased"
ready; sed -i 's/@VERSION@/1.2.2/' installer/linux/debian/changelog; commit
refused "Debian's changelog has a version of its own" "debian/changelog"
ready; sed -i 's/1\.2\.3/1.2.2/' resources/x.metainfo.xml; commit
refused "the metainfo is of another version" "AppStream"
ready; echo '<translation type="unfinished"></translation>' >>translations/fr.ts; commit
refused "a translation is not finished" "translation"
ready; echo x >new
refused "a file is not committed" "clean"
ready; git tag v1.2.3
refused "the version is out already" "tag v1.2.3"
ready; truncate -s 9M build/packages/binome_1.2.3~debian13_amd64.deb
refused "the console grew too large" "below 8 MiB"
ready; truncate -s 46M build/windows/*-setup.exe
refused "the installer grew too large" "below 45 MiB"
ready; rm build/packages/binome-cli_*debian12*.deb
refused "a package is missing" "no .deb of binome-cli 1.2.3 for debian12"
ready; mv build/packages/binome_1.2.{3,2}~debian13_amd64.deb
refused "a package is an older one" "no .deb of binome 1.2.3 for debian13"
ready; echo '{"code": "m2", "text": "Two"}' >>translations/messages.jsonl; commit
refused "a stored message is not protected" "released-messages.txt"
ready; mv build/windows/binome-1.2.{3,2}-windows-x86-64-setup.exe
refused "the installer is an older one" "no installer for Windows"
ready; rm build/windows/*.zip
refused "the portable version is missing" "no ZIP for Windows"
ready; rm build/packages/binome-lab_*debian13*.deb
refused "the training cluster is missing" "no .deb of binome-lab 1.2.3 for debian13"
ready; rm build/whole-stack.passed
refused "the whole stack has not run" "wholestack"
ready; mkdir core; echo x >core/new.cpp; commit
refused "the whole stack ran on older code" "wholestack"
ready; sed -i 's/$/-dirty/' build/whole-stack.passed
refused "the whole stack ran on uncommitted code" "wholestack"

exit "$((failures > 0))"

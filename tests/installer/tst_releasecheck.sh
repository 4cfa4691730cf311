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
    mkdir -p "$work/tree"/{installer/linux/debian,installer/linux/rpm,resources,translations,tests/wholestack}
    cd "$work/tree" || exit 1
    echo 'project(binome VERSION 1.2.3 DESCRIPTION "x" LANGUAGES CXX)' >CMakeLists.txt
    printf '## Unreleased\n\n## 1.2.3 - 2026-01-02\n\n* A thing.\n' >CHANGELOG.md
    echo 'binome (@VERSION@) unstable; urgency=medium' >installer/linux/debian/changelog
    echo 'Version:        %{binome_version}' >installer/linux/rpm/binome.spec
    echo '<release version="1.2.3" date="2026-01-02"/>' >resources/x.metainfo.xml
    echo '<translation>oui</translation>' >translations/fr.ts
    echo /build/ >.gitignore
    printf 'home_page=https://example.org\ncontact=a@example.org\nkey=0123\n' >installer/project.conf
    echo '{"code": "m1", "text": "One"}' >translations/messages.jsonl
    echo 'm1 0123abcd' >translations/released-messages.txt
    git init -q . && commit
    pass_scene setup && commit
}
pass_scene() { echo "$1 $("$script" --fingerprint)" >>tests/wholestack/passed.txt; }
every_download()
{
    rm -rf "$work/downloads" && mkdir "$work/downloads" && cd "$work/downloads" || exit 1
    truncate -s 1M binome{,-cli,-lab}_1.2.3-debian{12,13}_amd64.deb binome-cli_1.2.3-debian{12,13}_arm64.deb \
        binome-1.2.3{-windows-x86-64{-setup.exe,.zip},.tar.gz}
}
accepted() { "$script" "${@:2}" >"$work/said" || wrong "$1: refused: $(grep ^FAIL "$work/said")"; }
change() { mkdir -p "${1%/*}" && echo x >"$1" && commit; }
refused()
{
    local output
    if output=$("$script" "${@:3}"); then wrong "$1: passed"; fi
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
accepted "this commit is tagged"
commit
refused "the tag is on another commit" "tag v1.2.3"
ready; git -c user.name=t -c user.email=t@t tag -m release v1.2.3
accepted "this commit has an annotated tag"
! grep -q ^unset "$work/said" || wrong "an address that is set is named"
ready; sed -i 's/^\(contact\|key\)=.*/\1=/' installer/project.conf; commit
accepted "two addresses are unset"
[ "$(awk '$1 == "unset" { printf "%s ", $2 }' "$work/said")" = "contact key " ] || wrong "the unset addresses are not named"
ready; git tag v1.3.0
refused "the tag names another version" "tag of another version"
ready; echo '{"code": "m2", "text": "Two"}' >>translations/messages.jsonl; commit
refused "a stored message is not protected" "released-messages.txt"

every_download
accepted "every download is there" .
for file in *; do
    every_download; mv "$file" "${file/1.2.3/1.2.2}"
    refused "$file is an older one" "$file is missing" .
done
every_download; truncate -s 9M binome_1.2.3-debian13_amd64.deb
refused "the console grew too large" "below 8 MiB" .
every_download; truncate -s 46M ./*-setup.exe
refused "the installer grew too large" "below 45 MiB" .

ready; rm tests/wholestack/passed.txt; commit
refused "the whole stack has not run" "wholestack"
for file in core/{action/engine,plan,stack/pacemaker,setup,transport,bmc,clusterconf}/new.cpp core/base/command.cpp \
    resources/node/new.sh tests/wholestack/scenes.sh; do
    ready; change "$file"
    refused "the whole stack ran before a change to $file" "wholestack"
done
ready
for file in core/{report,incidents,watch,ctl/output,parse,model/health}/new.cpp gui/new.cpp tests/wholestack/recorded/new.binrec \
    core/transport/new_windows.cpp; do
    change "$file"
    accepted "$file changed, which does not act on nodes"
done
ready; change core/plan/new.cpp; pass_scene migrate; commit
refused "only the last scene ran on this code" "wholestack"
ready; echo x >tests/wholestack/scenes.sh; pass_scene migrate; rm tests/wholestack/scenes.sh; commit
refused "the whole stack ran on uncommitted code" "wholestack"
ready; rm -rf .git; git init -q .; commit
accepted "the same code has another history"

exit "$((failures > 0))"

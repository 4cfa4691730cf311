#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_release.sh SOURCE_FOLDER: installer/release publishes only files that were made from this commit and tried, and
# resumes after any interruption. git, gpg and the release check are real; the builders are a stand-in.
# shellcheck disable=SC2119,SC2120,SC2317 # expect calls the functions
# shellcheck source-path=SCRIPTDIR source=../ci/fixture.sh
source "$1/tests/ci/fixture.sh"
require git gpg gpg-agent gpgconf flock
unset DEB_BUILD_OPTIONS BINOME_RELEASE_CACHE BINOME_RELEASE_ROOT
export GNUPGHOME=$work/gnupg TMPDIR=$work calls=$work/calls
trap 'gpgconf --kill gpg-agent; rm -rf "$work"' EXIT
cache=$XDG_CACHE_HOME/binome-release
checkout="$work/my checkout"

# The stand-ins need no root, and end so soon that the stages should not pause between two polls.
id() { echo "${user_id:-0}"; }
sleep() { command sleep 0.005; }
sync() { :; }
export -f id sleep sync

mkdir -p "$checkout"/{.ci,installer/linux/{debian,rpm},resources,translations,tests/wholestack}
cd "$checkout" || exit 1
for file in .ci/stages.sh installer/{release,release-check,linux/debian/changelog,linux/rpm/binome.spec}; do
    cp "$source_folder/$file" "$file"
done
# $fault is "STEP TARGET:WHAT". A maker has written part of its files by then.
install -m 755 /dev/stdin installer/downloads.sh <<'END'
#!/usr/bin/env bash
set -eu
sources=${0%/*/*}
echo "$1 $2" >>"$calls"
case "$1 $2" in
"make windows") files=(binome-1.2.3-windows-x86-64{-setup.exe,.zip}) ;;
make*-arm64) files=("binome-cli_1.2.3~${2%-*}_arm64.deb") ;;
make*) files=(binome{,-cli,-lab,-dbgsym}_1.2.3~"$2"_amd64.deb) ;;
try*) [ ! -e "$sources/.git" ] && ! grep -rq half "$3/$2" || exit 1 ;;
esac
[ "$1" = try ] || echo half >"$3/${files[0]}"
case ${fault:-} in
"$1 $2:fails") exit 1 ;;
"$1 $2:is killed") kill -KILL "$(<"$calls.pid")" 0 ;;
"$1 $2:hangs") echo $$ >"$calls.step" && exec sleep 60 ;;
"$1 $2:forgets a file") rm "$3/${files[0]}" && unset 'files[0]' ;;
"$1 $2:edits a file") echo more | tee -a "$3/$2"/* ;;
esac
[ "$1" = try ] || for file in "${files[@]}"; do echo "$(<"$sources/code") ${DEB_BUILD_OPTIONS:-optimized}" >"$3/$file"; done
END
echo first >code
echo 'project(binome VERSION 1.2.3)' >CMakeLists.txt
echo '## 1.2.3 - 2026-01-02' >CHANGELOG.md
echo '<release version="1.2.3"/>' >resources/x.metainfo.xml
printf 'home_page=https://example.org\ncontact=\nkey=\n' >installer/project.conf
touch translations/{fr.ts,messages.jsonl,released-messages.txt}
echo /build/ >.gitignore
git init -q . && commit
echo "setup $(installer/release-check --fingerprint)" >tests/wholestack/passed.txt
commit

all_steps=("try source")
for target in debian12 debian13 debian12-arm64 debian13-arm64 windows; do all_steps+=("make $target" "try $target"); done

start_release() { : >"$calls" && echo "$BASHPID" >"$calls.pid" && exec installer/release "$@"; }
release() { (start_release "$@"); }
ran() { [ "$(paste -sd , "$calls")" = "$(IFS=, && echo "$*")" ]; }
nothing_published() { [ -z "$(find build -type f -path 'build/downloads*' 2>/dev/null)" ]; }
checksums_cover()
(
    cd "$1" && sha256sum --quiet --strict -c SHA256SUMS \
        && [ "$(wc -l <SHA256SUMS)" = "$2" ] && [ "$(find . -type f ! -name 'SHA256SUMS*' | wc -l)" = "$2" ]
)
built_from() { [ "$(cat "$1"/*.{deb,exe,zip} | sort -u)" = "$2" ]; }
wait_for_lock() { flock --wait 20 "$cache/lock" true; }
new_key()
{
    gpg --batch --passphrase '' --quick-generate-key "$1" ed25519 sign 2>/dev/null
    gpg --with-colons --list-keys "$1" 2>/dev/null | awk -F : '$1 == "fpr" { print $10 }'
}

behaviour "bad input is refused before any work"
refused() { fails release "${@:2}" && printed "$1" && ran; }
expect refused "unknown option or target 'debian'" --draft debian
expect refused "needs a key" --key --draft
expect refused "add --draft" windows
DEB_BUILD_OPTIONS=noopt expect refused "DEB_BUILD_OPTIONS"
user_id=1000 expect refused "requires root"
BINOME_RELEASE_CACHE=build/work expect refused "inside the checkout"
echo edit >>code
expect refused " M code" --draft
git checkout -q code && touch new
expect refused '\?\? new'
rm new

behaviour "each download is made and then tried, before the tag exists"
expect passes release
expect ran "${all_steps[@]}"
expect checksums_cover build/downloads 11
expect built_from build/downloads "first optimized"
expect [ -e build/downloads-symbols/binome-dbgsym_1.2.3-debian13_amd64.deb ]
expect [ "$(tar -xzOf build/downloads/binome-1.2.3.tar.gz binome-1.2.3/code)" = first ]
expect printed "not signed"
expect printed "git tag -a v1.2.3 .* $(git rev-parse --short=12 HEAD)"
expect [ "$(tail -n 4 "$work/output" | awk '$1 == "unset" { printf "%s ", $2 }')" = "contact key " ]

behaviour "after the tag, the same files are published without new work, and signed with a key"
cp build/downloads/SHA256SUMS "$work/untagged"
git -c user.name=t -c user.email=t@t tag -a -m t v1.2.3
mkdir -m 700 "$GNUPGHOME"
fingerprint=$(new_key release@example.org)
gpgconf --kill gpg-agent # an agent that the release starts must not keep its lock
expect refused "cannot sign with the key 'nobody@example.org'" --key nobody@example.org
expect passes release --key release@example.org
expect ran
expect not printed "git tag"
expect printed "signed by $fingerprint"
expect cmp "$work/untagged" build/downloads/SHA256SUMS
expect passes gpg --verify build/downloads/SHA256SUMS{.asc,}

behaviour "a damaged or missing result is made and tried again"
: >"$(echo "$cache"/steps/*/windows/*.zip)"
rm "$cache"/steps/*/debian13/binome-lab_*
expect passes release
expect ran "make debian13" "try debian13" "make windows" "try windows"
expect [ ! -e build/downloads/SHA256SUMS.asc ]

behaviour "a draft has only the named targets, and its unoptimized files never reach a release"
DEB_BUILD_OPTIONS=noopt expect passes release --draft debian13-arm64
expect ran "try source" {make,try}\ debian13 {make,try}\ debian13-arm64
expect checksums_cover build/draft 5
expect printed "Do not publish"
expect passes release
expect built_from build/downloads "first optimized"

behaviour "a commit that is not ready is refused, and so is a key that users do not expect"
echo second >code
sed -i "s/^key=/&$fingerprint/" installer/project.conf
commit
expect refused "FAIL.*tag v1.2.3"
expect passes release --draft source
git tag -d v1.2.3 >/dev/null
new_key other@example.org >/dev/null
expect refused "tells users to expect $fingerprint" --key other@example.org

behaviour "after a new commit, a run that is killed in each step continues with that step"
rm -r "$cache"/steps/*/source.tried
previous=()
for step in "${all_steps[@]}"; do
    fault="$step:is killed" expect fails release
    expect ran "${previous[@]}" "$step"
    expect nothing_published
    expect wait_for_lock
    previous=("$step")
done
expect passes release --key "$fingerprint"
expect ran "try windows"
expect built_from build/downloads "second optimized"
expect [ "$(find "$cache/steps" -mindepth 1 -maxdepth 1 | wc -l)" = 1 ]

behaviour "a failed step or a missing download leaves nothing to publish"
for problem in "make windows:fails" "try windows:fails" "try windows:edits a file" "make windows:forgets a file"; do
    rm -r "$cache"/steps/*/windows
    fault=$problem expect fails release
    expect printed "installer/release: FAILED in the stage"
    expect nothing_published
done
expect printed "setup.exe is missing"

behaviour "a second run is refused, and an interrupted run ends its step"
rm -r "$cache"/steps/*/windows
fault="try windows:hangs" start_release >/dev/null 2>&1 &
first=$!
until [ -s "$calls.step" ] || ! kill -0 "$first"; do sleep; done
expect refused "still running"
kill "$first"
expect not wait "$first"
expect wait_for_lock
expect nothing_published
finish

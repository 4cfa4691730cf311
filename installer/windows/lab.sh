#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# lab.sh LINUX_PROGRAMS WINDOWS_PROGRAMS [SCREENSHOTS]: runs the Windows programs under Wine against a local training
# cluster, and compares their results with those of the Linux programs. WINDOWS_PROGRAMS is a folder, or an installer
# to run first. Screenshots of every page take several minutes. Requires a display (xvfb-run).
set -Eeuo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
programs=$(realpath "$1") windows=$(realpath "$2")
# A user's folder may contain spaces and accents.
work=$(mktemp -d)
folder="$work/Données de Zoé"
export WINEPREFIX=${BINOME_WINEPREFIX:-${XDG_CACHE_HOME:-$HOME/.cache}/binome-windows/wine} # also for winepath
export BINOME_DATA=$work/data
mkdir -p "$folder"
trap '"$programs/binome-lab" down --dir "$work/lab" >/dev/null 2>&1 || true
    "$here/wine.sh" --settle || true; rm -rf "$work"' EXIT

fail()
{
    printf 'lab.sh: %s\n' "$*" >&2
    exit 1
}
# The length of an age decides where its line wraps.
without_ages() { sed -zE 's/\n +/ /g; s/checked [^;]* ago/checked/' "$1"; }
windows_status() { "$here/wine.sh" "$windows/binomectl.exe" --lang en status --verbose "$folder/profile.json"; }

if [ -f "$windows" ]; then
    echo "    installing in a new Wine prefix"
    export BINOME_WINEPREFIX=$work/wine WINEPREFIX=$work/wine
    "$here/wine.sh" "$windows" /S /AllUsers
    windows="$WINEPREFIX/drive_c/Program Files/Binome"
fi

"$programs/binome-lab" up --dir "$work/lab" >/dev/null
cp "$work/lab/id_ed25519" "$work/lab/known_hosts" "$folder/"
sed -e "s|$work/lab/id_ed25519|$folder/id_ed25519|; s|$work/lab/known_hosts|$folder/known_hosts|" \
    "$work/lab/profile.json" >"$folder/profile.json"

echo "    SSH to three machines and IPMI to two BMCs, compared with Linux"
"$programs/binomectl" --lang en status --verbose "$work/lab/profile.json" >"$work/wanted"
windows_status | tr -d '\r' >"$work/seen" || true
diff <(without_ages "$work/wanted") <(without_ages "$work/seen") || fail "the status differs between Windows and Linux"
grep -q 'power on' "$work/seen" || fail "no BMC was queried"

echo "    a changed host key is refused"
sed -i -E 's/(AAAAC3NzaC1lZDI1NTE5AAAAI).{4}/\1AAAA/' "$folder/known_hosts"
if windows_status >"$work/seen" 2>&1; then
    fail "a changed host key was accepted"
fi
grep -q 'key' "$work/seen" || fail "the error does not mention the key: $(cat "$work/seen")"
cp "$work/lab/known_hosts" "$folder/known_hosts"

"$here/../try-actions.sh" "$programs/binome-lab" "$here/wine.sh" "$windows/binomectl.exe"

[ $# -gt 2 ] || exit 0
echo "    the window, in both languages and themes"
mkdir -p "$3"
pictures=$(realpath "$3")
"$here/wine.sh" "$windows/binome.exe" --tour "$(winepath -w "$pictures")" "$(winepath -w "$folder/profile.json")"
count=$(find "$pictures" -name '*.png' | wc -l)
[ "$count" -gt 50 ] || fail "only $count screenshots were saved"
echo "    $count screenshots in $pictures"

#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Keeps the configuration file with which a daemon started, for as long as that process runs.
#   startup-copies.sh save COPY PID_FILE        stores standard input, unless the copy is still valid
#   startup-copies.sh print FILE [COPY PID_FILE]...   prints the valid copies, then the current FILE
# The first line of a copy is the process ID. A read-only login may be unable to read the PID file.
is_valid()
{
    { read -r saved <"$1"; } 2>/dev/null || return
    if [ -r "$2" ]; then [ "$(cat "$2")" = "$saved" ]; else [ -d "/proc/${saved:-none}" ]; fi
}

if [ "$1" = save ]; then
    if [ ! -s "$3" ] || is_valid "$2" "$3"; then exec cat >/dev/null; fi
    umask 022
    { printf '%s\n' "$(cat "$3")" && cat; } >"$2.new" && mv -f "$2.new" "$2"
    exit
fi

file=$2 found=
while shift 2 && [ $# -ge 2 ]; do
    is_valid "$1" "$2" || continue
    found=1
    printf '\n==> %s\n' "${1##*/}"
    sed 1d "$1"
done
[ -z "$found" ] || { printf '\n==> current\n' && cat "$file"; }

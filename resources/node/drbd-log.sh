#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints DRBD's recent kernel messages. $l is kern.log, $u /proc/uptime and $d /proc/drbd.
#
# The previous file is included so that a log rotation does not hide an automatic discard. Other
# messages can push the time of a disconnection out of dmesg. The journal keeps it for longer, but
# is slow, so it is read only while a resource is disconnected.
#
# Inputs: u l d
read -r up rest <"$u" || exit
echo "now $(date '+%s %z') $up"
failed='drbd: dmesg failed'
recent=$(if [ -r "$l" ]; then tail -q -c 1048576 "$l.1" "$l" 2>/dev/null; else dmesg || echo "$failed"; fi |
 grep -E 'drbd|d-con' | tail -n 500)
losses() { grep -c 'conn( Connected ->'; }
journal=
if command -v journalctl >/dev/null && grep -qsE 'cs:(StandAlone|WFConnection)' "$d"; then
 journal=$(timeout 8 journalctl -q -k -r -o short-iso 2>/dev/null | grep -E 'drbd|d-con' | head -n 500 | tac)
fi
if [ -n "$journal" ] && [ "$(printf '%s\n' "$journal" | losses)" -gt "$(printf '%s\n' "$recent" | losses)" ]; then
 recent=$journal
fi
case $recent in *"$failed") exit 1 ;; ?*) printf '%s\n' "$recent" ;; esac

#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the result of each guest's last backup. $d is /var/log/vzdump.
#
# vzdump overwrites a guest's log at each attempt. If one did not finish, the logs of the last 30
# jobs may show an earlier success. A guest's log outlives the guest, and its id may be reused.
#
# shellcheck disable=SC2012,SC2035 # ls sorts the tasks by age, and their folders are named by one hex digit
# Inputs: d
[ -d "$d" ] || exit 0
cd "$d" || exit 1
set -- *-*.log
finished='INFO: Finished Backup of VM ' failed='ERROR: Backup of VM ' unfinished=
if [ -e "$1" ]; then
 stat -c 'written %Y %n' -- "$@" || exit 1
 grep -a -H -e "$finished" -e "$failed" -- "$@"
 [ $? -lt 2 ] || exit 1
 unfinished=$(grep -a -L "$finished" -- "$@")
fi
cd ../pve/tasks 2>/dev/null || exit 0
grep -a -h -s -E '^UPID:.*:(qm|vz)destroy:.* (OK|WARNINGS: [0-9]+)$' index.1 index
# On a full or read-only storage, a guest's backup fails before its own log is opened.
grep -a -h -s '^UPID:[^/ ]*:vzdump:[^/ ]* .* job errors$' index.1 index | tail -n 30 | tac |
 awk '{ split($1, field, ":"); print substr(field[5], 8, 1) "/" $1 }' | tr '\n' '\0' |
 xargs -0 -r grep -a -s -H "^$failed" | awk '!seen[$5]++'
[ -n "$unfinished" ] || exit 0
ls -t ?/UPID:*:vzdump:* 2>/dev/null | head -n 30 | tr '\n' '\0' |
 xargs -0 -r grep -a -H "^$finished" | awk '!seen[$6]++'

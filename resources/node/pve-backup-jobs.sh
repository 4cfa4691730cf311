#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs in /etc/pve. Prints the backup jobs, the pools that they can select, the times at which these
# files changed, the scheduler's state of each job from the folder $d, and the node's clock.
#
# Inputs: d
set --
for f in jobs.cfg vzdump.cron; do [ ! -e $f ] || set -- "$@" $f; done
if [ $# -gt 0 ]; then
 if grep -q -E '(^[[:blank:]]+|--)pool ' "$@" && [ -e user.cfg ]; then set -- "$@" user.cfg; fi
 awk '
 FILENAME == "jobs.cfg" && /^([a-z-]+:|[ \t]+(schedule|enabled|node|all|vmid|exclude|pool)([ \t]|$))/ ||
 FILENAME == "vzdump.cron" && /^[^#]* vzdump / ||
 FILENAME == "user.cfg" && /^pool:/ { print FILENAME ":" $0 }' "$@" || exit 1
 stat -c 'changed:%Y:%n' "$@" || exit 1
fi
if cd "$d" 2>/dev/null; then
 grep -a -s -H '^{' vzdump-*.json | sed 's/^/state:/'
fi
exec date '+now %s %z'

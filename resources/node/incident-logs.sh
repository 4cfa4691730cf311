#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: incident-logs.sh ROOT MINUTES FRAGMENTS REPEATED THINNING PROGRAMS FAULTS FAULT_MATCHES [JOURNAL_MATCH...]
#
# Prints the log lines from which incidents are rebuilt. The journal is read backwards so that the
# limit drops the oldest entries. It is skipped under a root prefix, where it would be the
# workstation's. The programs that only report faults have their own limit, because some are verbose.
# log-files.sh comes first.
root=$1 minutes=$2 fragments=$3 repeated=$4 thinning=$5 programs=$6 faults=$7 fault_matches=$8
shift 8
export LC_ALL=C
echo "now $(date '+%s %z') $(readlink "$root/etc/localtime")"
renice -n 19 -p $$ >/dev/null 2>&1
# The log of a ZFS job's last run names the snapshot that its target has: the new one after a success,
# and the oldest base after a failure. An interrupted run proves neither.
[ ! -d "$root/var/log/pve/replicate" ] || awk '
FNR == 1 { made = ""; base = "" }
/: (incremental|full) sync / { made = $NF }
/: incremental sync / && (base == "" || $(NF - 2) < base) { base = $(NF - 2) }
/: end replication job$/ { print "replica " made }
/: end replication job with error/ { print "replica " base }' "$root"/var/log/pve/replicate/* 2>/dev/null
relevant() {
    echo '=='
    grep -a -n -B 12 -F -e "$fragments" \
        | awk -v "repeated=$repeated" -v "programs=$programs" -v "faults=$faults" "$thinning" | tail -n 10000
}
if [ -z "$root" ] && command -v journalctl >/dev/null; then
    format=short-iso-precise
    journalctl -q -n 0 -o $format >/dev/null 2>&1 || format=short-iso
    journalctl -q -r -o $format "--since=-${minutes}min" "$@" | head -n 200000 | tac | relevant
    # shellcheck disable=SC2086 # the matches are separate words
    journalctl -q -r -o $format "--since=-${minutes}min" $fault_matches | head -n 50000 | tac | relevant
    for boot in 1 2 3 4 5 6 7 8; do
        line=$(journalctl -q -o $format -b -$boot -n 1 2>/dev/null) || break
        echo "~${line%% *} "
    done
fi
filter_log_files "$root" "$minutes" relevant

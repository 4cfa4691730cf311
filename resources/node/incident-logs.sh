#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: incident-logs.sh ROOT MINUTES FRAGMENTS REPEATED THINNING PROGRAMS FAULTS FAULT_MATCHES
#        SYMPTOMS ROUTINE SYMPTOM_MATCHES [JOURNAL_MATCH...]
#
# Prints the log lines from which incidents are rebuilt. The journal is read backwards so that the
# limit drops the oldest entries. It is skipped under a root prefix, where it would be the
# workstation's. The programs that only report faults have their own limit, because some are verbose.
# log-files.sh comes first.
root=$1 minutes=$2 fragments=$3 repeated=$4 thinning=$5 programs=$6 faults=$7 fault_matches=$8
shift 8
symptoms=$1 routine=$2 symptom_matches=$3
shift 3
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
# A log that was cut short would pass for a complete one.
filter() { awk "$@" || kill $$; }
relevant() {
    echo '=='
    grep -a -n -B 12 -F -e "$fragments" \
        | filter -v "repeated=$repeated" -v "programs=$programs" -v "faults=$faults" "$thinning" | tail -n 10000
}
# Of the lines that differ only in their numbers, three in ten minutes and the newest 60 are kept.
# shellcheck disable=SC2016 # awk's variables
symptomatic() {
    echo '=='
    grep -a -i -E -e "$symptoms" | grep -a -i -v -E -e "$routine" | tail -n 50000 | filter '
    { $0 = substr($0, 1, 400) }
    !match($0, /[0-9][0-9]:[0-9][0-9]:[0-9][0-9]/) { next }
    { period = substr($0, 1, RSTART + 3); shape = substr($0, RSTART + 8) }
    { gsub(/[0-9a-f]*[0-9][0-9a-f]*| /, "", shape) }
    ++often[shape, period] > 3 { next }
    { slot = shape SUBSEP (count[shape]++ % 60) }
    slot in ring { delete kept[ring[slot]] }
    { ring[slot] = ++total; kept[total] = $0 }
    END { for (i = 1; i <= total; i++) if (i in kept) print "!" kept[i] }' | tail -n 1000
}
if [ -z "$root" ] && command -v journalctl >/dev/null; then
    # An unreadable journal is not an empty one. The files may have the same lines, and a read-only
    # login is not meant to read either.
    journalctl -q -n 0 >/dev/null || [ "$(id -u)" != 0 ] || [ -r /var/log/syslog ] || [ -r /var/log/messages ] || exit 1
    format=short-iso-precise
    journalctl -q -n 0 -o $format >/dev/null 2>&1 || format=short-iso
    journalctl -q -r -o $format "--since=-${minutes}min" "$@" | head -n 200000 | tac | relevant
    # shellcheck disable=SC2086 # the matches are separate words
    journalctl -q -r -o $format "--since=-${minutes}min" $fault_matches | head -n 50000 | tac | relevant
    # shellcheck disable=SC2086 # the matches are separate words
    journalctl -q -r -o $format "--since=-${minutes}min" $symptom_matches | head -n 100000 | tac | symptomatic
    for boot in 1 2 3 4 5 6 7 8; do
        line=$(journalctl -q -o $format -b -$boot -n 1 2>/dev/null) || break
        echo "~${line%% *} "
    done
fi
(filter_log_files "$root" "$minutes" relevant)
filter_log_files "$root" "$minutes" symptomatic

#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/bench/zfslisting.sh ON-NODE
#   as in: tests/bench/zfslisting.sh 'ssh root@pve1'
# Measures the CPU time of one listing of a node's ZFS volumes, kernel included, and the resulting load.
# The probe is too rare on a large node for the phases of pveguests.sh. It changes nothing on the node.
set -eu

[ $# = 1 ] || { sed -n 's/^# \{0,1\}//; 5,6p' "$0" >&2; exit 2; }
{
    printf '%s\n' 'END { my @times = times; print "seconds @times\n" } @ARGV = ("", qx(uname -n) =~ /([\w-]+)/);'
    cat "$(dirname "$0")/../../resources/node/zfs-replicas.pl"
} | $1 perl | awk '
    $1 == "listed" { datasets = $2; snapshots = $3 }
    $1 == "seconds" { seconds = $2 + $3 + $4 + $5 }
    END {
        if (datasets == "") exit 1
        # The shortest pause that core/stack/pve/zfsprobes.cpp makes after such a listing.
        pause = datasets < 50 && snapshots < 250 ? 0 : 700 * seconds
        if (pause < 60) pause = 60
        if (pause > 1800) pause = 1800
        printf "listing %d datasets and %d snapshots takes %.2f s of CPU time every %d s: %.2f %% of a core\n",
            datasets, snapshots, seconds, pause, 100 * seconds / pause
    }'

#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/bench/quietnode.sh ON-NODE CONSOLE [SECONDS]
#   as in: tests/bench/quietnode.sh 'ssh root@n1' 'binome pair.json'
# Measures what a watching console costs an idle node: CPU time and started processes, all daemons included,
# with the console minus without it. The default duration covers the probes that run every five minutes.
set -euo pipefail

[ $# -ge 2 ] || { sed -n 's/^# \{0,1\}//; 5,6p' "$0" >&2; exit 2; }
seconds=${3:-300}
# shellcheck source=tests/bench/nodecosts.sh
. "$(dirname "$0")/nodecosts.sh"

without=$(node_costs "$1" "$seconds")
# shellcheck disable=SC2086
start_console $2
with=$(node_costs "$1" "$seconds")
awk '
    function target_note(what, met) { return "  (target: < " what (met ? ", met)" : ", MISSED)") }
    {
        started = $3 - $1; share = $4 - $2
        if (started <= 0 || share <= 0) {
            print "no load measured: check that the console connects and that the node is idle" > "/dev/stderr"
            exit 1
        }
        printf "monitoring costs an idle node %.2f %% of a core%s", share, target_note("0.5 %", share < 0.5)
        printf " and %.2f processes a second%s\n", started, target_note(1, started < 1)
    }' <<<"$without $with"

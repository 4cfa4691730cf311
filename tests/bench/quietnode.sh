#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/bench/quietnode.sh ON-NODE CONSOLE [SECONDS]
#   as in: tests/bench/quietnode.sh 'ssh root@n1' 'binome pair.json' 120
# Measures what a watching console costs an idle node: CPU time and started processes, all daemons included,
# with the console minus without it.
set -euo pipefail

[ $# -ge 2 ] || { sed -n 's/^# \{0,1\}//; 5,6p' "$0" >&2; exit 2; }
seconds=${3:-120}

# Prints the node's CPU time in microseconds, ended processes included, and its newest process id.
# shellcheck disable=SC2016,SC2086
spent()
{
    echo 'echo $$; cat /proc/[0-9]*/stat 2>/dev/null; true' | $1 sh | awk 'NR == 1 { newest = $1; next }
        { sub(/.*\) /, ""); ticks += $12 + $13 + $14 + $15 } END { printf "%d0000 %d\n", ticks, newest }'
}
# costs ON-NODE: both per second
costs()
{
    local before after
    before=$(spent "$1")
    sleep "$seconds"
    after=$(spent "$1")
    echo "$before $after $seconds" | awk '{ print ($3 - $1) / $5, ($4 - $2) / $5 }'
}

without=$(costs "$1")
# shellcheck disable=SC2086
setsid $2 >/dev/null 2>&1 </dev/null &
console=$!
trap 'kill -- -$console 2>/dev/null || true' EXIT
sleep 130 # each slow probe runs twice before the node starts to reuse its output
with=$(costs "$1")
echo "$without $with" | awk '{
    share = ($3 - $1) / 1e4; started = $4 - $2
    if (started <= 0) { print "no probe ran on the node: check that the console connects" > "/dev/stderr"; exit 1 }
    printf "a quiet node pays %.2f %% of a core%s and %.2f processes a second%s\n",
        share, share < 0.5 ? "  (asked: < 0.5 %, met)" : "  (asked: < 0.5 %, MISSED)",
        started, started < 1 ? "  (asked: < 1, met)" : "  (asked: < 1, MISSED)" }'

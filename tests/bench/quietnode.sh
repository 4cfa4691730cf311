#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/bench/quietnode.sh ON-NODE CONSOLE [SECONDS [PROGRAM...]]
#   as in: tests/bench/quietnode.sh 'ssh root@n1' 'binome pair.json' 120
# Measures what a watching console costs an idle node: CPU time and started processes, all daemons included,
# with the console minus without it. Where other daemons vary by more than that, name the programs to count.
# Their descendants count with them.
set -euo pipefail

[ $# -ge 2 ] || { sed -n 's/^# \{0,1\}//; 5,6p' "$0" >&2; exit 2; }
seconds=${3:-120}
programs=("${@:4}")

# Prints the node's newest process id, then the CPU ticks of each program, ended processes included.
# Without programs, it prints the ticks of the whole node.
# shellcheck disable=SC2016,SC2086
spent()
{
    echo 'echo $$; cat /proc/[0-9]*/stat 2>/dev/null; true' | $1 sh | awk -v programs="${programs[*]}" '
    function isNamed(process, program) { return name[process] == program || index(name[process], program "-session") == 1 }
    function descends(process, program) {
        for (; process in parent; process = parent[process]) if (isNamed(process, program)) return 1
        return 0
    }
    NR == 1 { printf "%d", $1; next }
    {
        process = $1; name[process] = substr($2, 2, length($2) - 2)
        sub(/.*\) /, ""); parent[process] = $2; ticks[process] = $12 + $13 + $14 + $15
    }
    END {
        count = split(programs, program, " ")
        for (i = 1; i <= count || i == 1; ++i) {
            sum = 0
            for (process in ticks) if (!count || descends(process, program[i])) sum += ticks[process]
            printf " %d", sum
        }
        print ""
    }'
}
# costs ON-NODE: the same values per second. One tick per second is 1 % of a core.
costs()
{
    { spent "$1"; sleep "$seconds"; spent "$1"; } | awk -v seconds="$seconds" '
        NR == 1 { split($0, before); next }
        { for (i = 1; i <= NF; ++i) printf "%f ", ($i - before[i]) / seconds }'
}

without=$(costs "$1")
# shellcheck disable=SC2086
setsid $2 >/dev/null 2>&1 </dev/null &
console=$!
trap 'kill -- -$console 2>/dev/null || true' EXIT
sleep 130 # each slow probe runs twice before the node starts to reuse its output
with=$(costs "$1")
printf '%s\n' "$without" "$with" | awk -v programs="${programs[*]}" '
    function asked(what, met) { return "  (asked: < " what (met ? ", met)" : ", MISSED)") }
    NR == 1 { split($0, without); next }
    {
        count = split(programs, program, " ")
        started = $1 - without[1]
        if (count ? $2 <= without[2] : started <= 0) {
            print "no probe ran on the node: check that the console connects" > "/dev/stderr"
            exit 1
        }
        for (i = 2; i <= NF; ++i) {
            # A daemon that happened to be busier without the console must not hide the cost of the others.
            if ($i > without[i]) share += $i - without[i]
            if (count) printf "%-16s %.2f %% with the console, %.2f %% without\n", program[i - 1], $i, without[i]
        }
        printf "a quiet node pays %.2f %% of a core%s", share, asked("0.5 %", share < 0.5)
        if (count) print ""
        else printf " and %.2f processes a second%s\n", started, asked(1, started < 1)
    }'

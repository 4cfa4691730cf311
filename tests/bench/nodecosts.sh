# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# Shared by the benchmarks that measure the load on a node.

consoles=()
# shellcheck disable=SC2154 # the loop sets it
trap 'for console in "${consoles[@]}"; do kill -- "-$console" 2>/dev/null || true; done' EXIT

start_console()
{
    setsid "$@" >/dev/null 2>&1 </dev/null &
    consoles+=($!)
}

# node_costs ON-NODE SECONDS [PROGRAM...]
# Prints the processes started per second, then the percentage of a core used by each program with its descendants,
# ended processes included. Without programs, it prints the percentage for the whole node.
node_costs()
{
    local on_node=$1 seconds=$2
    # shellcheck disable=SC2016
    local sample='sh -c "echo sample \$\$; exec cat /proc/[0-9]*/stat" 2>/dev/null'
    # The login is logged, and each slow probe then runs twice before the node reuses its output again.
    echo "sleep 130; $sample; sleep $seconds; $sample; true" | $on_node sh |
        awk -v seconds="$seconds" -v programs="${*:3}" '
        function descends(process, program) {
            for (; process in parent; process = parent[process])
                if (name[process] == program || name[process] == program "-session") return 1
            return 0
        }
        function ticksOf(program,  process, sum) {
            for (process in parent)
                if (program == "" || descends(process, program)) sum += ticks[2, process] - ticks[1, process]
            return sum
        }
        $1 == "sample" { newest[++sample] = $2; next }
        {
            process = $1; name[process] = substr($2, 2, length($2) - 2)
            sub(/.*\) /, ""); parent[process] = $2; ticks[sample, process] = $12 + $13 + $14 + $15
        }
        END {
            if (sample != 2) exit 1
            printf "%f", (newest[2] - newest[1]) / seconds
            count = split(programs, program, " ")
            for (i = 1; i <= count || i == 1; ++i) printf " %f", ticksOf(program[i]) / seconds
            print ""
        }'
}

#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/bench/run.sh [BUILD]     (build/release, which must be a Release build)
# Runs every benchmark once. Results are shown next to the project's targets, and next to equivalent tools run against
# the same server, so that they are meaningful on any machine. The window and collector benchmarks use a private lab and
# take some minutes. A failing program does not stop the others, and is listed at the end.
set -uo pipefail

build=${1:-build/release}
[ -r "$build/CMakeCache.txt" ] || { echo "run.sh: $build not found; build the release preset first" >&2; exit 1; }
grep -q '^CMAKE_BUILD_TYPE:[A-Z]*=Release$' "$build/CMakeCache.txt" ||
    echo "run.sh: $build is not a Release build, so the results are not representative" >&2
command -v fence_ipmilan >/dev/null ||
    echo "run.sh: fence_ipmilan is missing; to compare with it, run: sudo installer/linux/packages.sh install bench" >&2

readers_and_snapshot()
{
    "$build/bin/binome_bench" --benchmark_format=csv 2>/dev/null | LC_ALL=C awk -F, '
    function target_note(what, met) { return "  (target: " what (met ? ", met)" : ", MISSED)") }
    $1 == "name" { for (i = 1; i <= NF; ++i) column[$i] = i; next }
    !("name" in column) { next }
    { gsub(/"/, "", $1); time = $column["cpu_time"]; beside = "" }
    $1 ~ /^parse\// {
        speed = $column["bytes_per_second"] / 1e6
        if ($1 == "parse/lines") lines = speed
        if ($1 == "parse/proc-drbd of 2000 devices") beside = target_note(">= 100 MB/s", speed >= 100)
        printf "%-40s %9.1f MB/s  %5.1f %% of finding lines%s\n", $1, speed, 100 * speed / lines, beside
    }
    $1 ~ /^snapshot\// { sum += $1 ~ /merge|diff/ ? time : 0 }
    $1 ~ /^linediff\// { beside = target_note("< 100 ms", time < 100) }
    $1 == "conf/lint of a typical file" { beside = target_note("< 2 ms", time < 2) }
    $1 == "nextfailure/each of 100 guests" { beside = target_note("< 5 ms", time < 5) }
    $1 == "nextfailure/with the pairs" { beside = target_note("< 50 ms", time < 50) }
    $1 ~ /^(snapshot|linediff|conf|nextfailure)\// { printf "%-40s %9.3f ms%s\n", $1, time, beside }
    END { if (sum > 0) printf "%-40s %9.3f ms%s\n", "snapshot/merge and diff", sum, target_note("< 5 ms", sum < 5); else exit 1 }'
}

failed=()
run()
{
    printf '\n== %s\n' "$1"
    if [ ! -x "$build/bin/$1" ]; then
        echo "not built in $build"
        failed+=("$1")
    elif ! "${@:2}"; then
        failed+=("$1")
    fi
}

run binome_bench readers_and_snapshot
for bench in bench_history bench_incidents bench_ssh_latency bench_ipmi_latency bench_redfish_latency bench_collect bench_actions bench_forecast bench_replay bench_window bench_blocks bench_frames bench_curves bench_confediting; do
    run "$bench" "$build/bin/$bench"
done
run bench_recordings "$build/bin/bench_recordings" "$(dirname "$0")/../../resources/training/failover.binrec"
run binomectl python3 "$(dirname "${BASH_SOURCE[0]}")/watch.py" "$build/bin"
[ ${#failed[@]} -eq 0 ] || { printf '\nrun.sh: incomplete results from %s\n' "${failed[*]}" >&2; exit 1; }

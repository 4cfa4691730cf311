#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/run.sh PRESET
# Runs every test of a built preset. Tests with the label `live` depend on daemons and real time, so
# up to five of them are retried once, alone. Any other failure is final, as is a crash, and any
# failure in a build with sanitizers. Leaves in build/PRESET/Testing:
#   first-run.log   the output of every test in the first run
#   summary.log     the results of the first run, with the output of its failed tests
#   retry.log       the output of the retried tests
#   retried.txt     one line per retried test: its name, then "passed" or "failed"
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
preset=${1:?usage: tests/run.sh PRESET}
results=build/$preset/Testing
log=$results/Temporary/LastTest.log
failures=$results/Temporary/LastTestsFailed.log
summary=$PWD/$results/summary.log
most_retries=5
# As reported by ctest, QtTest, bash, and the helpers that run binomectl.
crash_reports='\*\*\*Exception:|Received signal [0-9]|Segmentation fault|[0-9] (Aborted|Bus error)|binomectl crashed'

# Each test must use its own data folder. This one replaces the user's and must stay unused.
decoy=$(mktemp -d)
trap 'rm -rf "$decoy"' EXIT
export BINOME_DATA=$decoy/binome XDG_CONFIG_HOME=$decoy XDG_DATA_HOME=$decoy

failed_tests() { if [ -e "$failures" ]; then sed 's/^[0-9]*://' "$failures"; fi; }

# run_ctest LOG OPTION...: ctest overwrites its own log at each call, and keeps old failures.
run_ctest()
{
    local status=0
    rm -f "$log" "$failures"
    ctest --preset "$preset" "${@:2}" || status=$?
    if [ -e "$log" ]; then cp "$log" "$results/$1"; fi
    return "$status"
}

may_retry()
{
    local live name
    if [ $# -eq 0 ] || [ $# -gt "$most_retries" ]; then return 1; fi
    if grep -q '^BINOME_SANITIZE:[A-Z]*=.' "build/$preset/CMakeCache.txt"; then return 1; fi
    if grep -aE "$crash_reports" "$summary"; then
        printf '==> no retry after a crash\n'
        return 1
    fi
    live=$(ctest --test-dir "build/$preset" --show-only -L '^live$' | sed -n 's/^ *Test *#[0-9]*: //p')
    for name; do grep -qxF "$name" <<<"$live" || return 1; done
}

retry()
{
    local name outcome status=0
    printf '==> retrying live tests one at a time: %s\n' "$*"
    run_ctest retry.log --parallel 1 -R "^($(IFS='|' && printf '%s' "${*//./\\.}"))\$" || status=$?
    for name; do
        outcome=passed
        if grep -qxF "$name" < <(failed_tests); then outcome=failed; fi
        printf '%s %s\n' "$name" "$outcome" >>"$results/retried.txt"
        printf '==> %s: retry %s; the first failure is in %s\n' "$name" "$outcome" "$results/first-run.log"
    done
    return "$status"
}

mkdir -p "$results"
rm -f "$results"/{first-run.log,summary.log,retry.log,retried.txt}
status=0
# Three slots per processor: see binome_test_folder in tests/CMakeLists.txt.
run_ctest first-run.log --parallel "$((3 * $(nproc)))" --output-log "$summary" || status=$?
mapfile -t failed < <(failed_tests)
if may_retry "${failed[@]}"; then
    status=0
    retry "${failed[@]}" || status=$?
fi
if [ -e "$BINOME_DATA" ]; then
    printf "==> FAILED: a test wrote to the user's data folder. Set BINOME_DATA in that test.\n"
    (cd "$decoy" && find binome)
    exit 1
fi
exit "$status"

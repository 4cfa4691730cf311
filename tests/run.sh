#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/run.sh PRESET [--short | --long] [CTEST_OPTION...]
# Runs the tests of a built preset, and ends by listing those that were skipped. With CI=true, a
# skipped test fails the run. So does a sanitizer's report from any process that a test started.
# --short leaves out the tests with the label `live` or `long`, and --long only those with `extended`.
#
# Tests with the label `live` or `smoke` depend on daemons and real time, so up to five are retried
# once, alone. Any other failure is final, as is a crash. Leaves in build/PRESET/Testing:
#   first-run.log   the output of every test in the first run
#   summary.log     the results of the first run, with the output of its failed tests
#   retry.log       the output of the retried tests
#   retried.txt     one line per retried test: its name, then "passed" or "failed"
#   sanitizer.PID   the report of a sanitizer
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
preset=${1:?usage: tests/run.sh PRESET [--short | --long] [CTEST_OPTION...]}
shift
case ${1:-} in
--short) left_out='^(live|long)$' kind='long or live' next='--long adds those that CI runs' ;;
--long) left_out='^extended$' kind=extended next='--all adds them' ;;
*) left_out= ;;
esac
[ -z "$left_out" ] || set -- -LE "$left_out" "${@:2}"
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
export DBUS_SYSTEM_BUS_ADDRESS=disabled: # an action would contact logind

# Reports go to files, because a test may expect its program to fail and ignore the output.
# Recording 30 frames for each allocation takes a tenth of a test's time, and finds no more errors.
export ASAN_OPTIONS="log_path=\"$PWD/$results/sanitizer\":detect_stack_use_after_return=1:malloc_context_size=5"
export UBSAN_OPTIONS="log_path=\"$PWD/$results/sanitizer\":print_stacktrace=1"

failed_tests() { if [ -e "$failures" ]; then sed 's/^[0-9]*://' "$failures"; fi; }
sanitizer_reports() { grep -slE 'ERROR: [A-Za-z]+Sanitizer|runtime error:' "$results"/sanitizer.* || true; }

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
    if [ $# -eq 0 ] || [ $# -gt "$most_retries" ] || [ -n "$(sanitizer_reports)" ]; then return 1; fi
    if grep -aE "$crash_reports" "$summary"; then
        printf '==> no retry after a crash\n'
        return 1
    fi
    live=$(ctest --test-dir "build/$preset" --show-only -L '^(live|smoke)$' | sed -n 's/^ *Test *#[0-9]*: //p')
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

# marked_lines PATTERN: the matching lines of all tests, each prefixed with the name of its test.
marked_lines()
{
    { cat "$results"/{first-run,retry}.log 2>/dev/null || true; } | awk -v pattern="$1" '
        $2 == "Testing:" { test = $3 }
        match($0, pattern) { print "    " test ": " substr($0, RSTART + RLENGTH) }' | sort -u
}

# A script prints "not run: REASON" before it skips, and QtTest prints "SKIP". ctest's own list
# covers a script that gives no reason.
skipped_tests()
{
    local explained name
    explained=$(marked_lines '^(not run: |SKIP   : )')
    [ -z "$explained" ] || printf '%s\n' "$explained"
    sed -nE 's/^\s+[0-9]+ - (\S+) \((Skipped|Disabled)\).*/\1/p' "$summary" | while read -r name; do
        [[ $explained == *" $name: "* ]] || printf '    %s: no reason given\n' "$name"
    done
}

mkdir -p "$results"
rm -f "$results"/{first-run.log,summary.log,retry.log,retried.txt,sanitizer.*}
status=0
# Six slots per processor: see tests/CMakeLists.txt.
run_ctest first-run.log --parallel "$((6 * $(nproc)))" --output-log "$summary" "$@" || status=$?
mapfile -t failed < <(failed_tests)
if may_retry "${failed[@]}"; then
    status=0
    retry "${failed[@]}" || status=$?
fi

changed_plans=$(marked_lines 'PLAN CHANGED: ')
[ -z "$changed_plans" ] || printf '==> plans that changed before they were confirmed:\n%s\n' "$changed_plans"
while read -r report; do
    printf '==> FAILED: a sanitizer wrote %s\n' "$report"
    head -n 40 "$report"
    status=1
done < <(sanitizer_reports)
if [ -e "$BINOME_DATA" ]; then
    printf "==> FAILED: a test wrote to the user's data folder. Set BINOME_DATA in that test.\n"
    (cd "$decoy" && find binome)
    status=1
fi
skipped=$(skipped_tests)
if [ -z "$skipped" ]; then
    printf '==> no test was skipped\n'
elif [ "${CI:-}" = true ]; then
    printf '==> FAILED: CI requires every test to run, but these were skipped:\n%s\n' "$skipped"
    status=1
else
    printf '==> skipped:\n%s\n' "$skipped"
fi
if [ -n "$left_out" ]; then
    printf '==> %s %s tests were left out. As root, installer/quickstart.sh test %s.\n' \
        "$(ctest --test-dir "build/$preset" --show-only -L "$left_out" 2>/dev/null | sed -n 's/^Total Tests: //p')" "$kind" "$next"
fi
exit "$status"

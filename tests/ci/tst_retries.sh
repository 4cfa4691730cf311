#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_retries.sh SOURCE_FOLDER: which failures tests/run.sh retries, what it does about skipped tests and
# sanitizer reports, and how .ci/run orders and reports its stages.
# shellcheck source=fixture.sh disable=SC2317 # functions are called through expect
source "${0%/*}/fixture.sh"
require git

mkdir -p "$work/project"/{.ci,tests,installer/windows}
cd "$work/project" || exit 1
cp "$source_folder/tests/run.sh" tests/
cp "$source_folder"/.ci/{run,stages.sh,baseline} .ci/
cp "$source_folder/CMakePresets.json" .
git init -q . && commit

# stub FILE COMMAND
stub() { printf '#!/usr/bin/env bash\n%s\n' "$2" >"$1" && chmod +x "$1"; }
stub .ci/format true
stub .ci/oldtools true
stub .ci/packages true
stub .ci/shellcheck true
stub tests/prepare.sh true
stub .ci/tidy 'echo "clang-tidy: required: 7 passed"'
stub installer/windows/build.sh false
# shellcheck disable=SC2016 # the stubs expand these
{
    stub installer/quickstart.sh 'case $* in "test --all"*) tests/run.sh asan ;; "test --long"*) tests/run.sh asan --long ;;
        test*) tests/run.sh asan --short ;; esac'
    stub "$work/good" true
    stub "$work/broken" 'echo run >>"$1.runs"; false'
    stub "$work/flaky" 'echo run >>"$1.runs"; [ "$(wc -l <"$1.runs")" -gt 1 ] || { echo "first failure"; false; }'
    stub "$work/crashy" 'echo run >>"$1.runs"; ulimit -c 0; [ "$(wc -l <"$1.runs")" -gt 1 ] || kill -SEGV $$'
    stub "$work/crashychild" '"${0%child}" "$1" || exit 1'
    stub "$work/skipping" 'echo "not run: no root"; exit 77'
    stub "$work/silent" 'exit 77'
    stub "$work/qskipping" 'echo "SKIP   : TstA::b() no shell"'
    stub "$work/sanitized" 'echo run >>"$1.runs"; path=${ASAN_OPTIONS#*\"}; echo "==1==ERROR: AddressSanitizer: overflow" >"${path%%\"*}.1"'
    stub "$work/leaky" 'mkdir -p "$BINOME_DATA/state"'
}
mkdir "$work/bin"
stub "$work/bin/cmake" true
stub "$work/bin/ninja" "echo clang++"

# suite PRESET NAME:STUB:LABELS...: a build folder with these tests.
suite()
{
    local folder=build/$1 test name program labels
    rm -rf "$folder" && mkdir -p "$folder"
    for test in "${@:2}"; do
        IFS=: read -r name program labels <<<"$test"
        echo "add_test($name \"$work/$program\" $name)"
        echo "set_tests_properties($name PROPERTIES LABELS \"${labels//,/;}\" SKIP_RETURN_CODE 77)"
    done >"$folder/CTestTestfile.cmake"
}
ran() { [ "$(wc -l <"build/$1.runs")" = "$2" ]; }
ci() { PATH=$work/bin:$PATH .ci/run "$@"; }

behaviour "a unit test is not retried"
suite test unit.a:flaky:unit
expect fails tests/run.sh test
expect ran test/unit.a 1

behaviour "a lab test in virtual time is not retried"
suite test labself.a:flaky:labself
expect fails tests/run.sh test
expect ran test/labself.a 1

behaviour "a live test does not hide a unit test that failed with it"
suite test unit.a:flaky:unit lab.a:flaky:lab,live
expect fails tests/run.sh test
expect ran test/unit.a 1

behaviour "a sanitizer's report fails the run even if every test passed, and prevents a retry"
suite asan lab.a:sanitized:live
expect fails tests/run.sh asan
expect printed 'ERROR: AddressSanitizer'
suite asan lab.a:sanitized:live lab.b:flaky:live
expect fails tests/run.sh asan
expect ran asan/lab.b 1

behaviour "each kind of skip is listed with its reason, and fails the run only in CI"
for skip in 'skipping:no root' 'silent:no reason given' 'qskipping:TstA::b\(\) no shell'; do
    suite test unit.a:good:unit "real.a:${skip%%:*}:live"
    expect passes tests/run.sh test
    expect printed "^    real.a: ${skip#*:}"
    CI=true expect fails tests/run.sh test
    expect printed "^    real.a: ${skip#*:}"
done

behaviour "a failed download is retried"
with_retries() { BINOME_RETRY_PAUSES='0 0' bash -c 'source "$0"; with_retries "$@"' "$source_folder/tests/realpair/downloads.sh" "$@"; }
expect passes with_retries "$work/flaky" build/flaky
expect fails with_retries "$work/broken" build/broken
expect ran broken 3

behaviour "mmdebstrap inherits none of the descriptors that ctest leaves open"
stub "$work/bin/mmdebstrap" '[ ! -e /proc/self/fd/7 ]'
bootstrap() { PATH=$work/bin:$PATH bash -c 'source "$0"; bootstrap "$@"' "$source_folder/tests/realpair/downloads.sh" "$@" 7</dev/null; }
expect passes bootstrap bookworm "$work/root"

behaviour "more than five failures are not retried"
suite test lab.{a..f}:flaky:live
expect fails tests/run.sh test
expect ran test/lab.a 1

behaviour "a live test that crashed is not retried"
suite test lab.a:crashy:live
expect fails tests/run.sh test
expect ran test/lab.a 1

behaviour "a live test whose program crashed is not retried"
suite test lab.a:crashychild:live
expect fails tests/run.sh test
expect ran test/lab.a 1

behaviour "a real cluster test fails after a crash of binomectl, even if it ignores the exit code"
stub "$work/bin/binomectl" 'ulimit -c 0; kill -SEGV $$'
stub "$work/polling" "world=.; say() { echo \"\$*\"; }; source '$source_folder/tests/realpair/desk.sh' '$work/bin'
    echo run >>\"\$1.runs\"; ctl status >/dev/null 2>&1 || true"
suite test realpair.a:polling:live
expect fails tests/run.sh test
expect printed 'binomectl crashed with status 139: status'
expect ran test/realpair.a 1

behaviour "an empty suite fails"
suite test
expect fails tests/run.sh test

behaviour "a test that writes to the data folder fails the run and leaves the user's folder alone"
suite test unit.a:leaky:unit
BINOME_DATA=$work/users expect fails tests/run.sh test
expect test ! -e "$work/users"

behaviour "a live test is retried once, its first log is kept, and the final table lists it"
suite asan lab.a:flaky:lab,live arch.a:good:arch
expect passes ci
expect ran asan/lab.a 2
expect grep -q 'first failure' build/asan/Testing/first-run.log
expect printed '^  lab\.a .* RETRIED, passed'
expect printed '^clang-tidy and .* required: 7 passed'

behaviour "the next run does not list an old retry"
expect passes ci
expect not printed RETRIED

behaviour "a failed retry fails CI and is in the final table"
suite asan lab.a:broken:live lab.b:flaky:live arch.a:good:arch
expect fails ci
expect ran asan/lab.a 2
expect printed '^  lab\.a .* RETRIED, failed'
expect printed '^  lab\.b .* RETRIED, passed'

behaviour "a skipped test fails CI"
suite asan real.a:skipping:live arch.a:good:arch
expect fails ci

behaviour "the quick run has every test except the live and long ones, which it counts"
suite asan lab.a:broken:live unit.b:broken:unit,long smoke.a:flaky:smoke arch.a:good:arch
expect passes ci quick
expect ran asan/smoke.a 2
expect printed '2 long or live tests were left out.*test --long'
suite asan unit.b:broken:unit,long arch.a:good:arch
expect fails ci
suite asan unit.a:broken:unit arch.a:good:arch
expect fails ci quick

behaviour "the extended tests run only on request, and CI says that it left them out"
suite asan lab.a:broken:live,extended lab.b:flaky:live arch.a:good:arch
expect passes ci
expect ran asan/lab.b 2
expect printed '1 extended tests were left out.*test --all'
expect printed '^extended live tests .* not run'
BINOME_CI_TESTS=full expect fails ci

behaviour "a failure of a cheap check ends CI before the long tests start"
for check in .ci/format .ci/oldtools .ci/shellcheck .ci/tidy; do
    suite asan lab.a:broken:live arch.a:good:arch
    cp "$check" "$work/kept" && stub "$check" false
    expect fails ci
    expect printed ' FAILED$'
    expect test ! -e build/asan/lab.a.runs
    cp "$work/kept" "$check"
done
suite asan lab.a:broken:live i18n.a:broken:i18n
expect fails ci
expect test ! -e build/asan/lab.a.runs

behaviour "a failure in the background stops the concurrent stage"
mkfifo "$work/never"
suite asan arch.a:good:arch
stub .ci/tidy "[[ \$* != *--rotate* ]] || read -r <'$work/never'"
stub .ci/packages false
expect fails ci
expect printed '^packages.* FAILED$'
expect not printed '=== all tests'

finish

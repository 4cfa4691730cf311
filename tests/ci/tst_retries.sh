#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_retries.sh SOURCE_FOLDER: which failures tests/run.sh retries, and how .ci/run reports them.
# shellcheck source=fixture.sh disable=SC2317 # functions are called through expect
source "${0%/*}/fixture.sh"
require git

mkdir -p "$work/project"/{.ci,tests,installer/windows}
cd "$work/project" || exit 1
cp "$source_folder/tests/run.sh" tests/
cp "$source_folder/.ci/run" .ci/
cp "$source_folder/CMakePresets.json" .
git init -q . && commit

# stub FILE COMMAND
stub() { printf '#!/usr/bin/env bash\n%s\n' "$2" >"$1" && chmod +x "$1"; }
stub .ci/format true
stub .ci/packages true
stub .ci/tidy 'echo "clang-tidy: required: 7 passed"'
stub installer/windows/build.sh false
# shellcheck disable=SC2016 # the stubs expand these
{
    stub installer/quickstart.sh '[ "$1" != test ] || tests/run.sh test'
    stub "$work/good" true
    stub "$work/broken" 'echo run >>"$1.runs"; false'
    stub "$work/flaky" 'echo run >>"$1.runs"; [ "$(wc -l <"$1.runs")" -gt 1 ] || { echo "first failure"; false; }'
    stub "$work/crashy" 'echo run >>"$1.runs"; ulimit -c 0; [ "$(wc -l <"$1.runs")" -gt 1 ] || kill -SEGV $$'
    stub "$work/crashychild" '"${0%child}" "$1" || exit 1'
    stub "$work/leaky" 'mkdir -p "$BINOME_DATA/state"'
}
mkdir "$work/bin"
stub "$work/bin/cmake" true

# suite PRESET NAME:STUB:LABELS...: a build folder with these tests.
suite()
{
    local folder=build/$1 test name program labels sanitizers=
    [ "$1" != asan ] || sanitizers=address
    rm -rf "$folder" && mkdir -p "$folder"
    echo "BINOME_SANITIZE:STRING=$sanitizers" >"$folder/CMakeCache.txt"
    for test in "${@:2}"; do
        IFS=: read -r name program labels <<<"$test"
        echo "add_test($name \"$work/$program\" $name)"
        echo "set_tests_properties($name PROPERTIES LABELS \"${labels//,/;}\")"
    done >"$folder/CTestTestfile.cmake"
}
ran() { [ "$(wc -l <"build/$1.runs")" = "$2" ]; }
ci() { PATH=$work/bin:$PATH .ci/run; }

behaviour "a unit test is not retried"
suite test unit.a:flaky:unit
expect fails tests/run.sh test
expect ran test/unit.a 1

behaviour "a lab test in virtual time is not retried"
suite test labself.a:flaky:labself,lab-short
expect fails tests/run.sh test
expect ran test/labself.a 1

behaviour "a live test does not hide a unit test that failed with it"
suite test unit.a:flaky:unit lab.a:flaky:lab,live
expect fails tests/run.sh test
expect ran test/unit.a 1

behaviour "nothing is retried under the sanitizers"
suite asan lab.a:flaky:lab-short,live
expect fails tests/run.sh asan
expect ran asan/lab.a 1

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
suite asan unit.a:good:unit
suite test lab.a:flaky:lab,live unit.a:good:unit
expect passes ci
expect ran test/lab.a 2
expect grep -q 'first failure' build/test/Testing/first-run.log
expect printed '^  lab\.a .* RETRIED, passed'
expect printed '^clang-tidy and .* required: 7 passed'

behaviour "the next run does not list an old retry"
expect passes ci
expect not printed RETRIED

behaviour "a failed retry fails CI and is in the final table"
suite test lab.a:broken:live lab.b:flaky:live
expect fails ci
expect ran test/lab.a 2
expect printed '^  lab\.a .* RETRIED, failed'
expect printed '^  lab\.b .* RETRIED, passed'

behaviour "a failure of clang-tidy fails CI"
suite test unit.a:good:unit
stub .ci/tidy false
expect fails ci
expect printed '^clang-tidy and .* FAILED'

finish

#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# usage: tests/coverage.sh [--short | --long] [CTEST_OPTION...]
#        tests/coverage.sh --report
# Builds the preset `coverage`, runs its tests with tests/run.sh, and prints the coverage of the folders in the CMake
# variable BINOME_COVERAGE. The default is --short. --report builds and runs nothing: it counts every program of the
# build that has ended since the last measurement began. Leaves in build/coverage:
#   uncovered.txt     FILE:LINE: TEXT for each line that never ran
#   html/index.html   the sources, with the count of each line
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
build=build/coverage

status=0
if [ "${1:-}" != --report ]; then
    [ $# -gt 0 ] || set -- --short
    cmake --preset coverage
    cmake --build --preset coverage
    rm -rf "$build/profiles"
    tests/run.sh coverage "$@" || status=$?
fi
if ! compgen -G "$build/profiles/*.profraw" >/dev/null; then
    echo "No profile in $build/profiles: no test has run the measured code." >&2
    exit 1
fi

IFS=';' read -ra folders < <(sed -n 's/^BINOME_COVERAGE:[A-Z]*=//p' "$build/CMakeCache.txt")
llvm-profdata-22 merge --sparse --output "$build/merged.profdata" "$build"/profiles/*.profraw
# Headers are left out: the linker may keep the copy of an inline function that is not instrumented.
llvm_cov()
{
    llvm-cov-22 "$@" --instr-profile "$build/merged.profdata" --ignore-filename-regex '\.h$' "$build/bin/unit_tests" \
        --sources "${folders[@]}"
}
rm -rf "$build/html"
llvm_cov show --format html --output-dir "$build/html"
llvm_cov export --format lcov --skip-functions --skip-branches |
    awk -F '[:,]' -v root="$(pwd -P)/" -v folders="${folders[*]}" -v list="$build/uncovered.txt" '
        BEGIN { count = split(folders, names, " "); printf "" >list }
        $1 == "SF" {
            path = substr($0, length("SF:" root) + 1)
            for (number = 1; (getline line <path) > 0; number++) text[number] = line
            close(path)
            for (i = 1; i <= count; i++) if (index(path, names[i] "/") == 1) folder = i
        }
        $1 == "DA" { lines[folder]++ }
        $1 == "DA" && $3 == 0 { missed[folder]++; print path ":" $2 ": " text[$2] >list }
        END {
            printf "%-16s %8s %10s %8s\n", "Folder", "Lines", "Uncovered", "Covered"
            for (i = 1; i <= count; i++)
                if (lines[i]) printf "%-16s %8d %10d %6.1f %%\n", names[i], lines[i], missed[i], 100 - 100 * missed[i] / lines[i]
        }'
printf '==> %s lists the uncovered lines, and %s shows them in context\n' "$build/uncovered.txt" "$build/html/index.html"
exit "$status"

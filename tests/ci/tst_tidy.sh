#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# tst_tidy.sh SOURCE_FOLDER: which sources .ci/tidy checks, and when it reuses a result.
# shellcheck source=fixture.sh disable=SC2317 # functions are called through expect
source "${0%/*}/fixture.sh"
require git python3 g++ clang++-22 clang-tidy-22

mkdir -p "$work/project"/{.ci,core,gui} "$work/system"
cd "$work/project" || exit 1
cp -r "$source_folder"/.ci/tidy{,lib} .ci/
cp "$source_folder/"{.clang-tidy,.gitignore,cmake/together.cmake} .
cat >CMakeLists.txt <<END
cmake_minimum_required(VERSION 4.4)
project(sample CXX)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(BINOME_TOGETHER ON)
include(together.cmake)
add_subdirectory(core)
END
cat >core/CMakeLists.txt <<END
file(GLOB sources *.cpp \${CMAKE_SOURCE_DIR}/gui/*.cpp)
add_library(sample \${sources})
binome_together(sample)
target_precompile_headers(sample PRIVATE <stddef.h>)
target_include_directories(sample PRIVATE \${CMAKE_SOURCE_DIR})
target_include_directories(sample SYSTEM PRIVATE "$work/system")
target_compile_options(sample PRIVATE -Wall)
END
echo 'int library();' >"$work/system/library.h"
echo 'int inner();' >core/inner.h
printf '#include "core/inner.h"\n#include <library.h>\n' >core/a.h
printf '#include "core/a.h"\nint a() { return inner() + library(); }\n' >core/a.cpp
echo 'int b() { return 0; }' >core/b.cpp
echo 'int c() { return 0; }' >gui/c.cpp
git init -q . && commit
git rev-parse HEAD >.ci/baseline && commit
configure() { cmake -G Ninja -B build/test -DCMAKE_CXX_COMPILER=clang++-22 "$@"; }
expect passes configure

finding='double half(int n) { return 1.0 * (n / 2); }'
restore() { git reset -q --hard && git clean -qf; }

# rejects FILE TEXT MESSAGE: the check of the work tree fails once FILE ends in TEXT.
rejects()
{
    echo "$2" >>"$1"
    fails .ci/tidy && printed "$3"
    local status=$?
    restore
    return "$status"
}

behaviour "a changed source must pass clang-tidy, also in gui"
expect rejects gui/c.cpp "$finding" bugprone-integer-division
behaviour "it must compile without the precompiled header and without its joint unit"
expect rejects core/b.cpp 'size_t size();' "unknown type name 'size_t'"
expect rejects core/b.cpp 'int d() { return inner(); }' "undeclared identifier 'inner'"
behaviour "compiler warnings are errors"
expect rejects core/b.cpp 'void d() { int unused; }' unused-variable
expect rejects core/b.cpp 'int n; int d(int n) { return n; }' shadow
expect rejects core/b.cpp 'int _Name;' reserved-identifier
behaviour "a header is checked, even one that sources include only indirectly"
expect rejects core/inner.h "inline $finding" 'FAILED: core/inner.h'
behaviour "a header must compile on its own"
expect rejects core/inner.h 'size_t size();' "unknown type name 'size_t'"
behaviour "a header that loses an include must not break its source"
sed -i /library/d core/a.h
expect rejects core/a.h '' 'FAILED: core/a.cpp'
behaviour "a template is checked as a source instantiates it"
echo 'double half(int n) { return halve(n); }' >>core/a.cpp
echo 'template <typename T> double halve(T n) { return n; }' >>core/a.h && commit
sed -i 's|return n;|return 1.0 * (n / 2);|' core/a.h
expect fails .ci/tidy --since HEAD
expect printed bugprone-integer-division
git reset -q --hard HEAD~
behaviour "a file that nothing compiles fails"
expect rejects core/unused.h 'int unused();' 'FAILED: core/unused.h'
behaviour "a new source is found before it is committed or configured"
expect rejects gui/new.cpp "$finding" bugprone-integer-division
expect passes configure

behaviour "a joint run rejects the same faults, and names only the faulty source"
for fault in "$finding" 'int d() { return inner(); }' 'int n; int d(int n) { return n; }'; do
    echo "int unique${#fault}();" >>core/a.cpp
    expect rejects core/b.cpp "$fault" 'FAILED: core/b.cpp'
    expect printed '1 passed, 0 cached, 1 failed'
done
behaviour "a joint run rejects a fault in a header"
echo 'int other();' >>core/a.h
expect rejects core/inner.h "inline $finding" 'FAILED: core/inner.h'
behaviour "headers that are precompiled for a folder do not hide a missing include"
for name in d e f g; do printf '#include <stddef.h>\nsize_t %s();\n' "$name" >"core/$name.cpp"; done
expect rejects core/b.cpp 'size_t size();' "unknown type name 'size_t'"
expect printed '4 passed, 0 cached, 1 failed'
expect passes configure
behaviour "sources whose private names clash are checked one by one"
echo 'static int own() { return 0; } int e() { return own(); }' | tee -a core/a.cpp >>core/b.cpp
expect passes .ci/tidy
restore

behaviour "moc runs for the check, and warnings in its output do not count"
# shellcheck disable=SC2016 # the stub expands it
echo 'echo "int qt_meta_data_Core__B;" >"$2"' >build/test/moc.sh
echo '#include "b.moc"' >>core/b.cpp
expect passes .ci/tidy
restore

behaviour "a change of comments alone needs no check"
sed -i '1i // A comment.' core/*.{h,cpp}
expect passes .ci/tidy
expect printed '0 required files; 4 changed only'
restore
behaviour "text that only looks like a comment is code"
echo 'const char *text = "//";' >>core/b.cpp && commit
sed -i 's|"//";|"//"; size_t size();|' core/b.cpp
expect fails .ci/tidy --since HEAD
git reset -q --hard HEAD~
behaviour "comments that make a function too long are rejected"
printf 'int d()\n{\n    return 0;\n}\n' >>core/b.cpp && commit
sed -i "s|^    return 0;|$(printf '// A comment.\\n%.0s' {1..60})&|" core/b.cpp
expect fails .ci/tidy --since HEAD
expect printed readability-function-size
git reset -q --hard HEAD~
behaviour "a moved header needs no check, nor do the files that include it"
git mv core/inner.h gui/ && sed -i 's|core/inner|gui/inner|' core/a.h
expect passes .ci/tidy
expect printed '0 required files; 2 changed only'
restore

behaviour "a failure is not cached"
expect rejects gui/c.cpp "$finding" bugprone-integer-division

behaviour "a clone in another folder reuses a pass"
expect passes .ci/tidy core/a.cpp
expect printed '1 passed, 0 cached'
git clone -q . "$work/other clone" && cd "$work/other clone" || exit 1
expect passes configure
expect passes .ci/tidy core/a.cpp
expect printed '0 passed, 1 cached'

behaviour "a comment does not invalidate the pass"
echo '// A comment.' >>core/inner.h
expect passes .ci/tidy core/a.cpp
expect printed '0 passed, 1 cached'

behaviour "any other change of an input invalidates the pass"
for change in 'core/inner.h:int more();' "$work/system/library.h:" .clang-tidy:; do
    echo "${change#*:}" >>"${change%%:*}"
    expect passes .ci/tidy core/a.cpp
    expect printed '1 passed, 0 cached'
done
expect passes configure -DCMAKE_CXX_FLAGS=-DOTHER
expect passes .ci/tidy core/a.cpp
expect printed '1 passed, 0 cached'
restore

behaviour "the baseline advances only after a pass of committed changes, once it is far enough behind"
echo 'int d();' >>gui/c.cpp
expect passes .ci/tidy --advance 0
commit
expect passes .ci/tidy --advance 1
echo "$finding" >>core/b.cpp && commit
expect fails .ci/tidy --advance 0
expect git diff --quiet
expect test "$(git log --oneline -- .ci/baseline | wc -l)" = 1
git reset -q --hard HEAD~
expect passes .ci/tidy --advance 0
expect test "$(cat .ci/baseline)" = "$(git rev-parse HEAD)"
restore

behaviour "committed changes count from the baseline, with no time limit"
echo "$finding" >>gui/c.cpp && commit && commit
expect fails .ci/tidy --rotate 1
expect printed 'FAILED: gui/c.cpp'
expect passes .ci/tidy --since HEAD

behaviour "without a known baseline every source is checked"
echo 0123456789abcdef >.ci/baseline
expect fails .ci/tidy
expect printed '5 required files'
restore

behaviour "a finding of the rotation is reported, and fails the next run until it is fixed"
expect passes .ci/tidy --since HEAD --rotate 300
expect printed 'warning: gui/c.cpp'
expect fails .ci/tidy --since HEAD --rotate 300
expect fails .ci/tidy --since HEAD --rotate 300
echo 'int c() { return 0; }' >gui/c.cpp && commit
expect passes .ci/tidy --since HEAD --rotate 300

finish

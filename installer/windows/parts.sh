# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# shellcheck shell=bash disable=SC2154,SC1090 # the expected variables are listed below
# Functions for build.sh that manage the parts of the toolchain. Each part has a recipe, parts/NAME.sh, with its Debian
# sources, the parts it depends on, and its build steps. A part is installed in its own cache folder, named after a
# checksum of all its inputs, so a changed recipe rebuilds only that part and its dependents.
# Expects: $here (this folder), $cache, $jobs.

part_field() { sed -n "s/^# $2: *//p" "$here/parts/$1.sh" | head -n 1; }

part_key()
{
    local name=$1 needed
    {
        cat "$here/toolchain.cmake" "$here/parts/$name."*
        for needed in $(part_field "$name" sources); do
            cat "$cache/sources/${needed%/*}.version"
        done
        for needed in $(part_field "$name" packages); do
            dpkg-query -W -f '${Package} ${Version}\n' "$needed"
        done
        for needed in $(part_field "$name" needs); do
            part_key "$needed"
        done
    } | sha256sum | cut -c 1-12
}

# The toolchain file is copied to the cache, because Qt stores its path and the sources may move.
toolchain()
{
    local file
    file=$cache/toolchain-$(sha256sum "$here/toolchain.cmake" | cut -c 1-12).cmake
    [ -e "$file" ] || cp "$here/toolchain.cmake" "$file"
    echo "$file"
}

part_folder() { echo "$cache/$1-$(part_key "$1")"; }

# The prefixes of the given parts, as a CMake list.
prefixes()
{
    local name list=
    for name in "$@"; do
        list=${list:+$list;}$(part_folder "$name")
    done
    echo "$list"
}

# CMake 4 refuses the older minimum versions that some of these sources declare.
export CMAKE_POLICY_VERSION_MINIMUM=3.5

# Called by the recipes with SOURCE BUILD OPTION... -O1 compiles in a third less time than -O2.
cmake_configure()
{
    local source=$1 build=$2
    shift 2
    cmake -G Ninja -S "$source" -B "$build" -DCMAKE_TOOLCHAIN_FILE="$(toolchain)" \
        -DBINOME_PREFIXES="$PREFIXES" -DCMAKE_INSTALL_PREFIX="$PREFIX" -DCMAKE_INSTALL_LIBDIR=lib \
        -DCMAKE_BUILD_TYPE=Release -DCMAKE_C_FLAGS_RELEASE="-O1 -DNDEBUG" -DCMAKE_CXX_FLAGS_RELEASE="-O1 -DNDEBUG" "$@"
}

# The same, for projects that use the Qt built here.
qt_configure()
{
    local source=$1 build=$2 qt
    shift 2
    qt=$(part_folder qtbase)
    cmake_configure "$source" "$build" -DCMAKE_TOOLCHAIN_FILE="$qt/lib/cmake/Qt6/qt.toolchain.cmake" \
        -DQT_CHAINLOAD_TOOLCHAIN_FILE="$(toolchain)" -DQT_HOST_PATH=/usr \
        -DQT_HOST_PATH_CMAKE_DIR=/usr/lib/x86_64-linux-gnu/cmake "$@"
}

# NAME VERSION CFLAGS LIBS: writes the pkg-config file of a static library, including its dependencies.
write_pc()
{
    mkdir -p "$PREFIX/lib/pkgconfig"
    cat >"$PREFIX/lib/pkgconfig/$1.pc" <<PC
Name: $1
Description: $1, static
Version: $2
Cflags: -I$PREFIX/include $3
Libs: -L$PREFIX/lib $4
PC
}

cmake_install() { cmake --build "$1" --parallel "$jobs" && cmake --install "$1" >/dev/null; }

run_recipe()
(
    set -Eeuo pipefail
    # shellcheck disable=SC2034,SC2046 # the recipe uses the variables; word splitting is intended
    SOURCES=$cache/sources BUILD=$2.build PREFIX=$2 PREFIXES=$(prefixes $(part_field "$1" needs))
    . "$here/parts/$1.sh"
)

# Reports the elapsed time of each part and its CPU time, which other load does not affect.
TIMEFORMAT='%0R s (processor %0U + %0S s)'

build_part()
{
    local name=$1 folder
    folder=$(part_folder "$name")
    [ ! -e "$folder/.done" ] || return 0
    echo "=== $name -> $folder"
    rm -rf "$folder" "$folder.build"
    mkdir -p "$folder" "$folder.build"
    { time run_recipe "$name" "$folder" >"$folder.log" 2>&1; } 2>"$folder/.took" &
    if ! wait $!; then # not "if ! run_recipe": bash ignores -e in functions called from a condition
        tail -n 30 "$folder.log" >&2
        echo "build.sh: $name failed to build; full log: $folder.log" >&2
        exit 1
    fi
    rm -rf "$folder.build"
    echo "=== $name: $(cat "$folder/.took")"
    mv "$folder/.took" "$folder/.done"
}

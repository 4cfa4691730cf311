# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The language standard, the compilers that may build it, and their runtime and linker.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and the scan would preprocess every source twice

function(binome_require_version compiler found required)
    if(found VERSION_LESS required)
        message(FATAL_ERROR "Binôme requires ${compiler} ${required} or later, but found version ${found}. "
            "Install it, and see docs/building.md.")
    endif()
endfunction()

# Debian's cross compilers, for Windows and for arm64, are older.
if(WIN32 OR CMAKE_CROSSCOMPILING)
    return()
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    binome_require_version(GCC ${CMAKE_CXX_COMPILER_VERSION} 16)
    # The sanitizers must intercept the runtime's functions.
    if(BINOME_STATIC_RUNTIME AND NOT BINOME_SANITIZE)
        add_link_options(-static-libstdc++ -static-libgcc)
    endif()
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    binome_require_version(clang ${CMAKE_CXX_COMPILER_VERSION} 22)
    # By itself, clang would take the distribution's older standard library.
    execute_process(COMMAND g++ -dumpfullversion OUTPUT_VARIABLE gcc_version OUTPUT_STRIP_TRAILING_WHITESPACE
        COMMAND_ERROR_IS_FATAL ANY)
    binome_require_version(GCC ${gcc_version} 16)
    execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE
        COMMAND_ERROR_IS_FATAL ANY)
    file(REAL_PATH ${libgcc} libgcc)
    cmake_path(GET libgcc PARENT_PATH gcc_folder)
    add_compile_options(--gcc-install-dir=${gcc_folder})
    add_link_options(--gcc-install-dir=${gcc_folder})
endif()

# lld links an unoptimized program five times as fast as GNU ld. Packages keep the distribution's linker.
if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND NOT CMAKE_LINKER_TYPE)
    include(CheckLinkerFlag)
    check_linker_flag(CXX -fuse-ld=lld BINOME_HAS_LLD)
    if(BINOME_HAS_LLD)
        set(CMAKE_LINKER_TYPE LLD)
    endif()
endif()

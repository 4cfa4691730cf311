# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
option(BINOME_FUZZ "Build a libFuzzer program for each format (clang)" OFF)

set(platform other)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    set(platform linux)
endif()
binome_test_folder(fuzz LIBS binome_ctl SOURCES memory_${platform}.cpp TIMEOUT 900
    LONG tst_confmutations tst_hugeinput tst_mutations POSIX_ONLY tst_watchmutations)
if(BINOME_SANITIZE)
    target_compile_definitions(fuzz_tests PRIVATE BINOME_SANITIZED)
endif()

# fuzz_proc-drbd FOLDER: the folder may start with copies of tests/golden/proc-drbd/*/*.in.
if(BINOME_FUZZ)
    if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
        message(FATAL_ERROR "BINOME_FUZZ needs clang")
    endif()
    target_compile_options(project_options INTERFACE -fsanitize=fuzzer-no-link,address)
    target_link_options(project_options INTERFACE -fsanitize=address)
    file(GLOB formats RELATIVE ${CMAKE_SOURCE_DIR}/tests/golden LIST_DIRECTORIES true ${CMAKE_SOURCE_DIR}/tests/golden/*)
    foreach(format ${formats})
        file(GLOB inputs ${CMAKE_SOURCE_DIR}/tests/golden/${format}/*/*.in)
        if(inputs)
            add_executable(fuzz_${format} libfuzzer.cpp)
            target_compile_definitions(fuzz_${format} PRIVATE BINOME_FORMAT="${format}")
            target_link_libraries(fuzz_${format} PRIVATE binome_ctl)
            target_link_options(fuzz_${format} PRIVATE -fsanitize=fuzzer)
        endif()
    endforeach()
endif()

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Instruments the sources of a library that are in the folders of BINOME_COVERAGE. The others keep their compiler
# options, and so their entries in ccache. The path of the profiles is compiled in, because tests start programs with
# an environment of their own.
function(binome_cover target)
    if(NOT BINOME_COVERAGE)
        return()
    endif()
    if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
        message(FATAL_ERROR "BINOME_COVERAGE requires clang: use the preset coverage")
    endif()
    get_target_property(all ${target} SOURCES)
    foreach(folder ${BINOME_COVERAGE})
        string(MAKE_C_IDENTIFIER ${folder} unit) # as in together.cmake
        set(sources ${all})
        list(FILTER sources INCLUDE REGEX "/(${folder}/.+|together/${unit}_.+)\\.cpp$")
        if(NOT sources)
            message(FATAL_ERROR "BINOME_COVERAGE: ${folder} has no source of ${target}")
        endif()
        set_property(SOURCE ${sources} APPEND PROPERTY COMPILE_OPTIONS
            -fcoverage-mapping -fprofile-instr-generate=${CMAKE_BINARY_DIR}/profiles/%m.profraw)
    endforeach()
    target_link_options(${target} INTERFACE -fprofile-instr-generate)
endfunction()

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# With BINOME_TOGETHER, the sources of a target are compiled jointly, so that the compiler reads Qt's
# headers once per unit. A unit holds files of one folder only: a new file then moves no other folder's
# units, and names in anonymous namespaces must be unique only within a folder. CMake's own unity build
# cannot put each test in a namespace.
set(sources_per_unit 24)

# Whether a source starts a new unit, when the current one has `count` sources. A program has hundreds of tests, so a
# checksum of the name ends their units: a new test then changes one or two of them, instead of shifting all that follow.
function(binome_starts_unit path count result)
    set(limit ${sources_per_unit})
    if(path MATCHES "/tst_[^/]+$")
        string(SHA256 sum ${path})
        set(limit 36)
        if(sum MATCHES "^[01]")
            set(limit 16)
        endif()
    endif()
    if(count LESS limit)
        set(${result} FALSE PARENT_SCOPE)
    else()
        set(${result} TRUE PARENT_SCOPE)
    endif()
endfunction()

# binome_together(TARGET [SOURCE...]): the listed sources are compiled alone.
function(binome_together target)
    if(NOT BINOME_TOGETHER)
        return()
    endif()
    get_target_property(sources ${target} SOURCES)
    foreach(source ${sources})
        get_filename_component(path ${source} ABSOLUTE)
        file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR} ${path})
        if(path IN_LIST ARGN OR NOT path MATCHES "^([^.].*)/[^/]+\\.cpp$")
            continue()
        endif()
        string(MAKE_C_IDENTIFIER ${CMAKE_MATCH_1} folder)
        if(path MATCHES "_windows\\.cpp$") # the macros of windows.h would reach the other files
            continue()
        endif()
        set(text "#include \"${path}\"\n")
        set(head "")
        if(path MATCHES "/tst_([^/]+)\\.cpp$")
            set(folder ${target}) # one unit per small test folder would be slower to build
            set(text "namespace tst_${CMAKE_MATCH_1}\n{\n${text}}\n")
            binome_test_includes(${source} head)
            if(NOT head)
                continue()
            endif()
        endif()
        math(EXPR count "0${count_${folder}}")
        binome_starts_unit(${path} ${count} starts)
        if(starts)
            math(EXPR unit_${folder} "0${unit_${folder}} + 1")
            set(count 0)
        endif()
        math(EXPR unit "0${unit_${folder}}")
        math(EXPR count_${folder} "${count} + 1")
        list(APPEND units ${folder}_${unit})
        string(APPEND head_${folder}_${unit} "${head}")
        string(APPEND text_${folder}_${unit} "${text}")
        set_source_files_properties(${source} PROPERTIES HEADER_FILE_ONLY ON)
    endforeach()
    list(REMOVE_DUPLICATES units)
    foreach(unit ${units})
        set(file ${CMAKE_CURRENT_BINARY_DIR}/together/${unit}.cpp)
        file(CONFIGURE OUTPUT ${file} CONTENT "${head_${unit}}${text_${unit}}" @ONLY)
        target_sources(${target} PRIVATE ${file})
        set_source_files_properties(${file} PROPERTIES SKIP_AUTOGEN ON
            INCLUDE_DIRECTORIES "${CMAKE_SOURCE_DIR};${CMAKE_CURRENT_SOURCE_DIR}")
    endforeach()
endfunction()

# Tests have `using namespace` directives and helpers with equal names, so each is wrapped in its own namespace, with
# all includes moved to the top. A test that specialises templates, uses preprocessor conditionals or refers to a global
# name is compiled alone.
function(binome_test_includes source result)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
    file(STRINGS ${source} apart REGEX
        "Q_DECLARE_METATYPE|[^A-Za-z0-9_>]::[a-z]+\\(|^(#if|#define|template <>|namespace QTest)" LIMIT_COUNT 1)
    file(STRINGS ${source} includes REGEX "^#include [<\"][^.]+(\\.h)?[>\"]")
    list(JOIN includes "\n" includes)
    # The headers that moc's output includes since Qt 6.5.
    set(mocs "#if __has_include(<QtCore/qtmochelpers.h>)\n#include <QtCore/qtmochelpers.h>\n")
    string(APPEND mocs "#include <QtCore/qxptype_traits.h>\n#endif\n")
    if(apart)
        set(${result} "" PARENT_SCOPE)
    else()
        set(${result} "${mocs}${includes}\n" PARENT_SCOPE)
    endif()
endfunction()

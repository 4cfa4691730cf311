# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
# Qt puts the folder of each test on its command line: another clone would find nothing of it in ccache.
get_target_property(definitions Qt6::Test INTERFACE_COMPILE_DEFINITIONS)
if(definitions)
    list(FILTER definitions EXCLUDE REGEX "^QT_TESTCASE_")
    set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS "${definitions}")
endif()

# One program a folder, made of every tst_*.cpp in it and below; each of them is its own ctest test,
# so that one failure is one line and any of them runs alone: PROGRAM --class TstName.
# POSIX_ONLY: the classes that start what Windows does not have (sh as a node's shell, sshd, lupdate,
# a TLS server with a key from a text).
# WAITS: its classes wait for daemons and clocks more than they compute. ctest is given three places
# a processor, of which they take one and the others three. What may take long begins first.
# LABELS: the default is the name of the folder. `live` marks tests on a running lab or a real
# cluster, the only ones that tests/run.sh may retry.
function(binome_test_folder folder)
    cmake_parse_arguments(arg "WAITS" "TIMEOUT;PRECOMPILED" "LIBS;SOURCES;ENVIRONMENT;LABELS;POSIX_ONLY" ${ARGN})
    file(GLOB_RECURSE tests CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/tst_*.cpp)
    if(WIN32 AND arg_POSIX_ONLY)
        list(JOIN arg_POSIX_ONLY "|" names)
        list(FILTER tests EXCLUDE REGEX "/(${names})\\.cpp$")
    endif()
    if(NOT tests)
        return()
    endif()
    set(program ${folder}_tests)
    file(GLOB extra CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
    add_executable(${program} ${tests} ${extra} ${arg_SOURCES} ${CMAKE_SOURCE_DIR}/tests/testmain.cpp
        ${CMAKE_SOURCE_DIR}/tests/place.cpp)
    set_source_files_properties(${CMAKE_SOURCE_DIR}/tests/place.cpp PROPERTIES
        COMPILE_DEFINITIONS BINOME_SOURCE_ROOT="${CMAKE_SOURCE_DIR}")
    binome_automoc(${program})
    binome_together(${program})
    if(NOT arg_PRECOMPILED)
        set(arg_PRECOMPILED binome_core)
    endif()
    if(arg_LIBS) # what links nothing of core has not its include folders either
        target_precompile_headers(${program} REUSE_FROM ${arg_PRECOMPILED})
        # The code of that header comes with the library; see cmake/precompiled.cmake.
        target_link_libraries(${program} PRIVATE $<LINK_ONLY:${arg_PRECOMPILED}>)
    endif()
    target_include_directories(${program} PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(${program} PRIVATE project_qt_options Qt6::Test ${arg_LIBS})
    if(NOT arg_LABELS)
        set(arg_LABELS ${folder})
    endif()
    set(places 3)
    if(arg_WAITS)
        set(places 1)
    endif()
    foreach(source ${tests})
        get_filename_component(name ${source} NAME_WE)
        add_test(NAME ${folder}.${name} COMMAND ${program} --class ${name})
        set_tests_properties(${folder}.${name} PROPERTIES LABELS "${arg_LABELS}" PROCESSORS ${places})
        if(arg_TIMEOUT)
            set_tests_properties(${folder}.${name} PROPERTIES TIMEOUT ${arg_TIMEOUT} COST ${arg_TIMEOUT})
        endif()
        if(arg_ENVIRONMENT)
            set_tests_properties(${folder}.${name} PROPERTIES ENVIRONMENT "${arg_ENVIRONMENT}")
        endif()
    endforeach()
endfunction()

file(GLOB folders CONFIGURE_DEPENDS LIST_DIRECTORIES true ${CMAKE_CURRENT_SOURCE_DIR}/*)
foreach(folder ${folders})
    get_filename_component(name ${folder} NAME)
    if(name STREQUAL "gui" AND NOT BUILD_GUI)
        continue()
    endif()
    if(EXISTS ${folder}/CMakeLists.txt)
        add_subdirectory(${name})
    endif()
endforeach()

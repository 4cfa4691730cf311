# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
# Qt puts each test's folder on the compiler command line, which would make ccache miss in another clone.
get_target_property(definitions Qt6::Test INTERFACE_COMPILE_DEFINITIONS)
if(definitions)
    list(FILTER definitions EXCLUDE REGEX "^QT_TESTCASE_")
    set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS "${definitions}")
endif()

add_library(testplace STATIC place.cpp)
target_compile_definitions(testplace PRIVATE BINOME_SOURCE_ROOT="${CMAKE_SOURCE_DIR}")
target_include_directories(testplace PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(testplace PRIVATE project_qt_options Qt6::Core)

add_library(testmain STATIC testmain.cpp)
target_link_libraries(testmain PUBLIC testplace PRIVATE project_qt_options Qt6::Test)
if(BUILD_GUI)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets)
    add_library(testmain_widgets STATIC testmain.cpp)
    target_compile_definitions(testmain_widgets PRIVATE BINOME_TEST_WIDGETS)
    target_link_libraries(testmain_widgets PUBLIC testplace PRIVATE project_qt_options Qt6::Test Qt6::Widgets)
endif()

# As an object, it takes precedence over the same functions in core's archive.
add_library(testrecord OBJECT raised/record.cpp)
target_include_directories(testrecord PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(testrecord PRIVATE project_qt_options Qt6::Test tl::expected)
set(records ${CMAKE_CURRENT_BINARY_DIR}/raised)
# The short tests of these folders must raise every blocker and problem code. They need no window and no daemon.
set(recorded_folders unit faults)

# tests/run.sh gives ctest six slots per processor. The more CPU a test uses, the more slots it takes.
# Three CPU-bound tests share two processors, because each of them also waits at times.
# So do three tests on the training cluster: a fourth would only make all of them poll for longer.
set(slots_computing 4)
set(slots_live 3)
set(slots_waiting 2)

# The suffix of the training cluster's libraries without sanitizers; see lab/CMakeLists.txt.
set(plain "")
if(BINOME_SANITIZE)
    set(plain _plain)
endif()

# The programs that `tests/run.sh --short` needs.
add_custom_target(short_tests)

# One program per folder, built from every tst_*.cpp in it and below. Each file is its own ctest test, and runs alone
# with PROGRAM --class TstName.
# POSIX_ONLY: the classes that need programs that Windows lacks (sh as a node's shell, sshd, lupdate, a TLS server with
# an embedded key).
# WAITS: the classes mostly wait for daemons and timers, and use little CPU.
# LABELS: the default is the name of the folder. `live` marks tests on a running lab or a real cluster.
# LONG: the classes that take more than about 20 seconds. The short tier leaves out these and the live tests.
# EXTENDED: live classes whose family of actions has another live case. `tests/run.sh --long`, and so CI, leaves them out.
function(binome_test_folder folder)
    cmake_parse_arguments(arg "WAITS" "TIMEOUT;PRECOMPILED" "LIBS;SOURCES;ENVIRONMENT;LABELS;LONG;EXTENDED;POSIX_ONLY" ${ARGN})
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
    add_executable(${program} ${tests} ${extra} ${arg_SOURCES})
    binome_automoc(${program})
    binome_together(${program})
    if(NOT arg_PRECOMPILED)
        set(arg_PRECOMPILED binome_core)
    endif()
    if(arg_PRECOMPILED STREQUAL "binome_gui")
        target_link_libraries(${program} PRIVATE testmain_widgets)
    else()
        target_link_libraries(${program} PRIVATE testmain)
    endif()
    if(arg_LIBS) # a test that does not link core lacks its include folders
        target_precompile_headers(${program} REUSE_FROM ${arg_PRECOMPILED})
        # The library already contains the code of that header; see cmake/precompiled.cmake.
        target_link_libraries(${program} PRIVATE $<LINK_ONLY:${arg_PRECOMPILED}>)
        target_sources(${program} PRIVATE $<TARGET_OBJECTS:testrecord>)
    endif()
    target_include_directories(${program} PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(${program} PRIVATE project_qt_options Qt6::Test ${arg_LIBS})
    if(NOT arg_LABELS)
        set(arg_LABELS ${folder})
    endif()
    set(slots ${slots_computing})
    if(arg_WAITS)
        set(slots ${slots_waiting})
    endif()
    if(NOT arg_TIMEOUT)
        set(arg_TIMEOUT 600)
    endif()
    # Qt 6.4's watchdog can miss the start of a function, and then applies its limit to the whole class.
    list(APPEND arg_ENVIRONMENT QTEST_FUNCTION_TIMEOUT=${arg_TIMEOUT}000)
    foreach(source ${tests})
        get_filename_component(name ${source} NAME_WE)
        add_test(NAME ${folder}.${name} COMMAND ${program} --class ${name})
        set(labels ${arg_LABELS})
        set(environment ${arg_ENVIRONMENT})
        if(name IN_LIST arg_EXTENDED)
            list(APPEND labels extended)
        elseif(name IN_LIST arg_LONG)
            list(APPEND labels long)
        elseif(NOT "live" IN_LIST labels)
            add_dependencies(short_tests ${program})
            if(folder IN_LIST recorded_folders)
                list(APPEND environment BINOME_RAISED=${records}/${folder}.${name}.tsv)
                set_property(GLOBAL APPEND_STRING PROPERTY BINOME_RECORDED_CLASSES
                    "${folder}.${name}\t$<TARGET_FILE:${program}>\t${name}\n")
            endif()
        endif()
        set_tests_properties(${folder}.${name} PROPERTIES LABELS "${labels}" PROCESSORS ${slots}
            TIMEOUT ${arg_TIMEOUT} ENVIRONMENT "${environment}")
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

get_property(classes GLOBAL PROPERTY BINOME_RECORDED_CLASSES)
file(GENERATE OUTPUT ${records}/classes.txt CONTENT "${classes}")
if(NOT WIN32)
    add_test(NAME raised.everything COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/raised/raised.py check ${CMAKE_BINARY_DIR})
    # The cost makes it start last. With DEPENDS, ctest would start the short tests before the longest ones.
    set_tests_properties(raised.everything PROPERTIES LABELS raised RUN_SERIAL ON COST -1 TIMEOUT 3600)
endif()

# ctest starts the longest tests first, by the durations that it has recorded. A new build has none.
set(recorded ${CMAKE_BINARY_DIR}/Testing/Temporary/CTestCostData.txt)
if(NOT EXISTS ${recorded})
    file(STRINGS durations.txt durations REGEX "^[a-z]")
    list(TRANSFORM durations REPLACE " +" " 1 ") # after one run
    list(JOIN durations "\n" durations)
    file(WRITE ${recorded} "${durations}\n---\n")
endif()

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the laboratory is POSIX only
    return()
endif()
# GCC 12 sees overlaps that are none in std::string's operator+ when it optimises (GCC bug 105651).
add_compile_options(
    $<$<AND:$<CXX_COMPILER_ID:GNU>,$<VERSION_LESS:$<CXX_COMPILER_VERSION>,13>>:-Wno-restrict>)

# The laboratory links nothing of core/ and no Qt, so that the two can prove each other wrong.
set(CMAKE_AUTOMOC OFF)
file(GLOB mechanisms CONFIGURE_DEPENDS mechanisms/*.cpp mechanisms/*.h render/*.cpp render/*.h)
add_library(binome_labmech STATIC ${mechanisms})
binome_together(binome_labmech)
target_link_libraries(binome_labmech PUBLIC project_options)
binome_precompile(binome_labmech ${precompiled_std})
target_include_directories(binome_labmech PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})

file(GLOB common CONFIGURE_DEPENDS common/*.cpp common/*.h)
add_library(binome_labcommon STATIC ${common})
binome_together(binome_labcommon)
target_precompile_headers(binome_labcommon REUSE_FROM binome_labmech)
target_link_libraries(binome_labcommon PUBLIC project_options)
target_include_directories(binome_labcommon PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})

file(GLOB command CONFIGURE_DEPENDS command/*.cpp command/*.h)
add_executable(binome-lab-command ${command})
binome_together(binome-lab-command)
target_precompile_headers(binome-lab-command REUSE_FROM binome_labmech)
target_link_libraries(binome-lab-command PRIVATE binome_labcommon)
# It starts many times a second; loading the shared C++ library is half of its life.
if(NOT BINOME_SANITIZE)
    target_link_options(binome-lab-command PRIVATE -static-libstdc++ -static-libgcc)
endif()

# What the scenarios say goes into the program itself.
file(GLOB scenario CONFIGURE_DEPENDS scenario/*.cpp scenario/*.h)
file(GLOB scenarios CONFIGURE_DEPENDS scenarios/*.scenario)
add_custom_command(
    OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/catalog.cpp
    COMMAND ${CMAKE_COMMAND} -DFOLDER=${CMAKE_CURRENT_SOURCE_DIR}/scenarios
            -DOUTPUT=${CMAKE_CURRENT_BINARY_DIR}/catalog.cpp
            -P ${CMAKE_CURRENT_SOURCE_DIR}/scenario/embed.cmake
    DEPENDS ${scenarios} scenario/embed.cmake
    VERBATIM)
add_library(binome_labscenario STATIC ${scenario} ${CMAKE_CURRENT_BINARY_DIR}/catalog.cpp)
# Alone: within a joint unit a new text would count at the next build only.
file(RELATIVE_PATH catalog ${CMAKE_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/catalog.cpp)
binome_together(binome_labscenario ${catalog})
target_precompile_headers(binome_labscenario REUSE_FROM binome_labmech)
target_link_libraries(binome_labscenario PUBLIC binome_labmech)

file(GLOB live CONFIGURE_DEPENDS live/*.cpp live/*.h)
add_executable(binome-lab ${live})
binome_together(binome-lab)
target_precompile_headers(binome-lab REUSE_FROM binome_labmech)
find_package(OpenSSL 3 REQUIRED) # for the Redfish service
target_link_libraries(binome-lab PRIVATE binome_labscenario binome_labmech binome_labcommon OpenSSL::SSL)
add_dependencies(binome-lab binome-lab-command)
# A run of all tests plays hundreds of scenarios, and a live lab is awake many times a second: together they take
# longer than the compiler does.
option(BINOME_OPTIMIZE_LAB "Optimize the training cluster in a debug build" ${BINOME_TOGETHER})
if(BINOME_OPTIMIZE_LAB)
    foreach(program binome_labmech binome_labcommon binome_labscenario binome-lab binome-lab-command)
        target_compile_options(${program} PRIVATE $<$<CONFIG:Debug>:-O1>)
    endforeach()
endif()

binome_test_folder(lab WAITS LIBS binome_core LABELS lab live TIMEOUT 1800
    ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1200000)
if(TARGET lab_tests)
    add_dependencies(lab_tests binome-lab binomectl)
endif()

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the training cluster is POSIX only
    return()
endif()

# The training cluster links neither core/ nor Qt, so that it is an independent check of core.
set(CMAKE_AUTOMOC OFF)
# The tests run hundreds of scenarios, which takes longer than optimizing the code does.
option(BINOME_OPTIMIZE_LAB "Optimize the training cluster in a debug build" ${BINOME_TOGETHER})

file(GLOB mechanisms CONFIGURE_DEPENDS mechanisms/*.cpp mechanisms/*.h render/*.cpp render/*.h
     office/*.cpp office/*.h officetools/*.cpp officetools/*.h)
file(GLOB common CONFIGURE_DEPENDS common/*.cpp common/*.h)
file(GLOB command CONFIGURE_DEPENDS command/*.cpp command/*.h)
file(GLOB scenario CONFIGURE_DEPENDS scenario/*.cpp scenario/*.h)
file(GLOB live CONFIGURE_DEPENDS live/*.cpp live/*.h)

# The scenarios are embedded in the program.
file(GLOB scenarios CONFIGURE_DEPENDS scenarios/*.scenario)
set(catalog ${CMAKE_CURRENT_BINARY_DIR}/catalog.cpp)
add_custom_command(
    OUTPUT ${catalog}
    COMMAND ${CMAKE_COMMAND} -DFOLDER=${CMAKE_CURRENT_SOURCE_DIR}/scenarios -DOUTPUT=${catalog}
            -P ${CMAKE_CURRENT_SOURCE_DIR}/scenario/embed.cmake
    DEPENDS ${scenarios} scenario/embed.cmake
    VERBATIM)

# binome_lab_target(TARGET MECHANISMS): MECHANISMS is the library that has the precompiled header.
function(binome_lab_target target mechanisms)
    # In a unity build, a changed scenario would take effect only at the next build.
    file(RELATIVE_PATH alone ${CMAKE_SOURCE_DIR} ${catalog})
    binome_together(${target} ${alone})
    target_link_libraries(${target} PUBLIC project_options)
    target_include_directories(${target} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
    if(target STREQUAL mechanisms)
        binome_precompile(${target} ${precompiled_std})
    else()
        target_precompile_headers(${target} REUSE_FROM ${mechanisms})
    endif()
    if(BINOME_OPTIMIZE_LAB)
        target_compile_options(${target} PRIVATE $<$<CONFIG:Debug>:-O1>)
    endif()
    if(mechanisms MATCHES "_plain$")
        set_target_properties(${target} PROPERTIES BINOME_UNINSTRUMENTED ON)
        target_compile_options(${target} PRIVATE -fno-omit-frame-pointer) # for the stacks of its allocations
    endif()
endfunction()

function(binome_lab_libraries suffix)
    add_library(binome_labmech${suffix} STATIC ${mechanisms})
    add_library(binome_labcommon${suffix} STATIC ${common})
    add_library(binome_labscenario${suffix} STATIC ${scenario} ${catalog})
    foreach(library binome_labmech binome_labcommon binome_labscenario)
        binome_lab_target(${library}${suffix} binome_labmech${suffix})
    endforeach()
    target_link_libraries(binome_labscenario${suffix} PUBLIC binome_labmech${suffix})
endfunction()

binome_lab_libraries("")
# The training cluster does much of the work of the tests that use it, and a sanitizer slows it
# severalfold. Only its own tests, in tests/labself, link the instrumented libraries.
if(plain)
    binome_lab_libraries(${plain})
endif()

add_executable(binome-lab-command ${command})
binome_lab_target(binome-lab-command binome_labmech${plain})
target_link_libraries(binome-lab-command PRIVATE binome_labcommon${plain})
# It starts many times a second; loading the shared C++ library would take half its run time.
target_link_options(binome-lab-command PRIVATE -static-libstdc++ -static-libgcc)

add_executable(binome-lab ${live})
binome_lab_target(binome-lab binome_labmech${plain})
find_package(OpenSSL 3 REQUIRED) # for the Redfish service
target_link_libraries(binome-lab PRIVATE binome_labscenario${plain} binome_labcommon${plain} OpenSSL::SSL)
add_dependencies(binome-lab binome-lab-command)

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Every target links this interface library, so that warnings and definitions are set in one place.
add_library(project_options INTERFACE)
target_compile_features(project_options INTERFACE cxx_std_23)
if(NOT MSVC)
    target_compile_options(project_options INTERFACE
        -Wall -Wextra -Wpedantic -Wold-style-cast -Woverloaded-virtual
        -Wnon-virtual-dtor -Wcast-qual
        # Aggregate initializers omit members on purpose, to use their defaults.
        -Wno-missing-field-initializers)
    # GCC warns of every reference that is looked up by a temporary key, as in machineOf(snapshot, peerOf(...)).
    target_compile_options(project_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-dangling-reference>)
    # In a joint build, a local name could shadow a constant of another file. .ci/tidy checks each file separately.
    if(NOT BINOME_TOGETHER)
        target_compile_options(project_options INTERFACE -Wshadow)
    elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU") # g++ treats the sources of a unit as headers
        target_compile_options(project_options INTERFACE -Wno-subobject-linkage)
    endif()
    if(BINOME_WERROR)
        target_compile_options(project_options INTERFACE -Werror)
    endif()
    if(BINOME_SANITIZE)
        set(instrumented $<NOT:$<BOOL:$<TARGET_PROPERTY:BINOME_UNINSTRUMENTED>>>)
        foreach(option -fsanitize=${BINOME_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=undefined)
            target_compile_options(project_options INTERFACE "$<${instrumented}:${option}>")
        endforeach()
        # A position-independent program would relocate the sanitizers' two million pointers at each start.
        target_link_options(project_options INTERFACE "$<${instrumented}:-fsanitize=${BINOME_SANITIZE};-no-pie>")
        # Check for leaks before the libraries are finalized, as a position-independent program does. Qt cannot free
        # the data of a thread that ends after that, and QThread::wait() returns just before the thread ends.
        if(BINOME_SANITIZE MATCHES "address" AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
            target_link_options(project_options INTERFACE "$<${instrumented}:LINKER:-fini=__lsan_do_leak_check>")
        endif()
    endif()
endif()

# Qt's strict-mode definitions. The lab's own library does not link Qt and does not use them.
add_library(project_qt_options INTERFACE)
target_link_libraries(project_qt_options INTERFACE project_options)
target_compile_definitions(project_qt_options INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_CAST_FROM_BYTEARRAY QT_NO_FOREACH
    QT_NO_NARROWING_CONVERSIONS_IN_CONNECT QT_DISABLE_DEPRECATED_BEFORE=0x060400)
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5) # the replacements for later deprecations are missing from Qt 6.4
    target_compile_definitions(project_qt_options INTERFACE QT_WARN_DEPRECATED_UP_TO=0x060400)
endif()

if(CMAKE_HOST_UNIX)
    get_target_property(moc Qt6::moc LOCATION)
    configure_file(cmake/moc.sh.in ${CMAKE_BINARY_DIR}/moc.sh @ONLY FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
endif()

# Enables moc for a target with globbed sources. CMake does not rerun moc when a header has been added since the last
# build, so the stamp file is removed whenever the list of sources changes.
function(binome_automoc target)
    set_target_properties(${target} PROPERTIES AUTOMOC ON)
    if(CMAKE_HOST_UNIX)
        set_target_properties(${target} PROPERTIES AUTOMOC_EXECUTABLE ${CMAKE_BINARY_DIR}/moc.sh)
    endif()
    get_target_property(sources ${target} SOURCES)
    set(list ${CMAKE_CURRENT_BINARY_DIR}/${target}_sources.txt)
    set(known "")
    if(EXISTS ${list})
        file(READ ${list} known)
    endif()
    if(NOT known STREQUAL "${sources}")
        file(REMOVE ${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/timestamp)
        file(WRITE ${list} "${sources}")
    endif()
endfunction()

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The module of each Qt header is looked up in the installed Qt rather than in a list.
get_target_property(qt_core_includes Qt6::Core INTERFACE_INCLUDE_DIRECTORIES)
list(GET qt_core_includes 0 qt_include_root)
if(qt_include_root MATCHES "/QtCore$")
    get_filename_component(qt_include_root ${qt_include_root} DIRECTORY)
endif()

binome_test_folder(arch SOURCES includerules.cpp sourcetree.cpp linkrules.cpp toolwords.cpp)
target_compile_definitions(arch_tests PRIVATE
    BINOME_QT_INCLUDES="${qt_include_root}" BINOME_LINK_LINES="${CMAKE_CURRENT_BINARY_DIR}/links.txt")

# Writes one line per target: folder, name and declared libraries. Runs after all folders are configured.
function(binome_write_links folder)
    get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
    foreach(target ${targets})
        get_target_property(type ${target} TYPE)
        if(type MATCHES "EXECUTABLE|STATIC_LIBRARY|SHARED_LIBRARY|OBJECT_LIBRARY")
            get_target_property(libraries ${target} LINK_LIBRARIES)
            file(RELATIVE_PATH place ${CMAKE_SOURCE_DIR} ${folder})
            string(REPLACE ";" " " libraries "${libraries}")
            file(APPEND ${CMAKE_BINARY_DIR}/tests/arch/links.txt "${place}|${target}|${libraries}\n")
        endif()
    endforeach()
    get_property(below DIRECTORY ${folder} PROPERTY SUBDIRECTORIES)
    foreach(child ${below})
        binome_write_links(${child})
    endforeach()
endfunction()
file(REMOVE ${CMAKE_CURRENT_BINARY_DIR}/links.txt)
cmake_language(DEFER DIRECTORY ${CMAKE_SOURCE_DIR} CALL binome_write_links ${CMAKE_SOURCE_DIR})

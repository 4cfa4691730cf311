# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32)
    return()
endif()
binome_test_folder(wholestack LIBS binome_ctl LONG tst_recordedpairs SOURCES ../faults/screenjudge.cpp)

add_executable(wholestack_recorder recorder.cpp)
target_include_directories(wholestack_recorder PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(wholestack_recorder PRIVATE project_qt_options binome_ctl)

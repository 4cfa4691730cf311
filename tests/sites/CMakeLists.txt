# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
    return()
endif()
# The test takes seconds, but its first run downloads Pacemaker's tools.
binome_test_folder(sites SOURCES pacemakersite.cpp scheduler.cpp siteshell.cpp LIBS binome_core
                   LONG tst_pacemakersites TIMEOUT 3600)

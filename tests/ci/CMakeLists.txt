# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The CI scripts are tested on small projects in temporary folders.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    foreach(name tst_retries tst_tidy)
        add_test(NAME ci.${name} COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/${name}.sh ${CMAKE_SOURCE_DIR})
        set_tests_properties(ci.${name} PROPERTIES LABELS ci SKIP_RETURN_CODE 77 TIMEOUT 300 PROCESSORS ${slots_computing})
    endforeach()
endif()

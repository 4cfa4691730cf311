# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_test(NAME drbdpair.tst_splitbrain
             COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/tst_splitbrain.sh ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
    # Each system call of User Mode Linux waits for the scheduler, so other tests slow it severalfold.
    set_tests_properties(drbdpair.tst_splitbrain PROPERTIES LABELS "drbdpair;live"
        SKIP_RETURN_CODE 77 TIMEOUT 1800 RUN_SERIAL ON)
endif()

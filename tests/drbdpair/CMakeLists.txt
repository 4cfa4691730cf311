# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_test(NAME drbdpair.tst_splitbrain
             COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/tst_splitbrain.sh ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
    set_tests_properties(drbdpair.tst_splitbrain PROPERTIES LABELS "drbdpair;live"
        SKIP_RETURN_CODE 77 TIMEOUT 1800 PROCESSORS ${slots_computing} ENVIRONMENT ${live_environment})
endif()

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Each script starts its cluster once for all its checks.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    foreach(name tst_realpair tst_generated tst_corosyncstart tst_setup tst_missedincidents
            tst_update tst_wholecluster tst_faults tst_hostsettings tst_lives tst_surveys tst_drills tst_verbs)
        add_test(NAME realpair.${name}
                 COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/${name}.sh ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
        set_tests_properties(realpair.${name} PROPERTIES LABELS "realpair;live"
            SKIP_RETURN_CODE 77 TIMEOUT 1800 PROCESSORS ${slots_live})
    endforeach()
    set_tests_properties(realpair.tst_setup PROPERTIES TIMEOUT 2700)
    set_property(TEST realpair.tst_faults realpair.tst_realpair realpair.tst_setup APPEND PROPERTY LABELS extended)
endif()

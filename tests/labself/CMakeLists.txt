# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the training cluster is POSIX only
    return()
endif()
# GCC accepts the precompiled header of core only with the definitions of Qt6::Sql.
binome_test_folder(labself WAITS LIBS binome_labscenario binome_labmech binome_labcommon Qt6::Network Qt6::Sql
    LONG tst_anyorder tst_scenarios)
if(TARGET labself_tests)
    add_dependencies(labself_tests binome-lab)
    # These run in virtual time, so they are CPU-bound.
    foreach(name commands eventqueue fencing membership migration nodelog recovery player replication scenarios
            drbdhandshake drbdrules drbdtexts anyorder layouts volumes guestdisks)
        set_tests_properties(labself.tst_${name} PROPERTIES PROCESSORS ${slots_computing})
    endforeach()
    foreach(name bothdrivers live livefence liveqm responders startstop)
        set_tests_properties(labself.tst_${name} PROPERTIES LABELS "labself;live")
    endforeach()
    # Each scenario that runs live is a test of its own, so that several run in parallel.
    file(GLOB scenarios CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/tests/lab/scenarios/*.scenario)
    set(command tst_bothdrivers)
    foreach(scenario ${scenarios})
        file(STRINGS ${scenario} live REGEX "^live$")
        get_filename_component(name ${scenario} NAME_WE)
        if(live AND command)
            set_tests_properties(labself.tst_bothdrivers PROPERTIES
                ENVIRONMENT BINOME_LIVE_SCENARIO=${name})
            set(command "")
        elseif(live)
            add_test(NAME labself.live.${name} COMMAND labself_tests --class tst_bothdrivers)
            set_tests_properties(labself.live.${name} PROPERTIES
                ENVIRONMENT BINOME_LIVE_SCENARIO=${name} LABELS "labself;live;extended" TIMEOUT 600
                PROCESSORS ${slots_waiting})
        endif()
    endforeach()
endif()

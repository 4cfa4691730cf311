# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
binome_test_folder(unit LIBS binome_ctl binome_translations fakecluster LONG tst_replay
    POSIX_ONLY tst_actionlock tst_actionrunner tst_actionshell tst_actionaudit tst_actiontraces
        tst_binomectl_journal tst_cancelledaction tst_collector tst_command tst_conffiles tst_corosyncscripts tst_discovery tst_drbdscripts
        tst_fencepath tst_fencepathlogins tst_freshsnapshot tst_guestorder tst_harequests tst_hungprobes tst_lostlease
        tst_machineprobes tst_migrationlog tst_networktimer tst_nodelog
        tst_hardwareraid tst_hostscript tst_oldtools tst_unreadable tst_probescripts tst_probestream tst_probetraces tst_pve3fencehandler tst_pvesetupscripts
        tst_nodepaths tst_powerfailure tst_privatestores tst_pvehistoryscripts tst_pvetraces
        tst_reader tst_readonlylogin tst_recording tst_remoteprocess tst_safestate tst_setupfiles tst_splitbrainscripts
        tst_overlappingsteps tst_stopwatching tst_changenotifications tst_unseeneffect tst_unuseddisk tst_externalaccess
        tst_lossinmaintenance tst_pairrulescript tst_unknownjobs tst_unreadsurvey tst_setupsteps
        tst_stayawake tst_toolvariants tst_monitorlogin tst_quietlog tst_backupproblems tst_guestfit tst_guestneeds tst_corosyncstart tst_poolfaults)
add_dependencies(unit_tests binomectl)
if(NOT WIN32) # these tests wait for shells, for up to a minute
    set_tests_properties(unit.tst_actionlock unit.tst_collector unit.tst_freshsnapshot unit.tst_guestorder
        unit.tst_hungprobes unit.tst_machineprobes unit.tst_migrationlog unit.tst_networktimer unit.tst_probestream
        unit.tst_probetraces unit.tst_reader unit.tst_remoteprocess unit.tst_changenotifications unit.tst_unseeneffect
        PROPERTIES PROCESSORS ${slots_waiting})
endif()

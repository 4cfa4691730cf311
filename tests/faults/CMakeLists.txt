# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the training cluster is POSIX only
    return()
endif()
binome_test_folder(faults LIBS binome_ctl binome_labmech${plain} TIMEOUT 2400 LONG tst_lives tst_pairs tst_resumedjobs tst_safeguards tst_verbfaults
    SOURCES articlecluster.cpp articleprobes.cpp articleroutines.cpp articlescripts.cpp articleverbs.cpp
        faultycluster.cpp faultyconsole.cpp labboard.cpp labprobes.cpp life.cpp lifejudge.cpp
        officecluster.cpp officeprobes.cpp officeroutines.cpp officescripts.cpp officeverbs.cpp officezfs.cpp
        articlepairs.cpp articlepairsteps.cpp articlewrites.cpp copyprobes.cpp officepairs.cpp officepairsteps.cpp officereplacement.cpp officewrites.cpp
        pairjudge.cpp pairoperator.cpp pairrun.cpp screenjudge.cpp
        virtualwatcher.cpp ../histories/virtualfiles.cpp ../histories/writebook.cpp)

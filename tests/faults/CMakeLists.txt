# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the training cluster is POSIX only
    return()
endif()
# Feeds the training cluster to the product's probes, for all tests in virtual time.
add_library(labprobes STATIC articleprobes.cpp copyprobes.cpp labprobes.cpp)
target_precompile_headers(labprobes REUSE_FROM binome_core)
target_link_libraries(labprobes PUBLIC binome_core binome_labmech${plain} writebook)

# It records every write of every guest, so it is optimized like the training cluster.
add_library(writebook STATIC ../histories/writebook.cpp)
target_include_directories(writebook PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(writebook PRIVATE project_options)
target_compile_options(writebook PRIVATE $<$<CONFIG:Debug>:-O1>)

binome_test_folder(faults LIBS binome_ctl labprobes TIMEOUT 2400 LONG tst_lives tst_pairs tst_resumedjobs tst_safeguards tst_verbfaults
    SOURCES articlecluster.cpp articleroutines.cpp articlescripts.cpp articleverbs.cpp
        faultycluster.cpp faultyconsole.cpp labboard.cpp life.cpp lifejudge.cpp
        officecluster.cpp officeprobes.cpp officeroutines.cpp officescripts.cpp officeverbs.cpp officezfs.cpp
        articlepairs.cpp articlepairsteps.cpp articlewrites.cpp officepairs.cpp officepairsteps.cpp officereplacement.cpp officewrites.cpp
        pairjudge.cpp pairoperator.cpp pairrun.cpp screenjudge.cpp
        virtualwatcher.cpp ../histories/virtualfiles.cpp)

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the training cluster is POSIX only
    return()
endif()
add_test(NAME smoke.tst_actions
         COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/tst_actions.sh ${CMAKE_SOURCE_DIR} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(smoke.tst_actions PROPERTIES LABELS smoke TIMEOUT 600 PROCESSORS ${slots_live})
add_dependencies(short_tests binome-lab binomectl)

add_test(NAME smoke.tst_office
         COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/tst_office.sh ${CMAKE_SOURCE_DIR} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(smoke.tst_office PROPERTIES LABELS "smoke;live" TIMEOUT 1200 PROCESSORS ${slots_waiting})

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the watcher is for Linux only
    return()
endif()

binome_test_folder(watch WAITS LIBS binome_ctl fakecluster)

# The distribution's Python, because that one has python3-aiosmtpd.
add_test(NAME watch.tst_monitoring
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/tst_monitoring.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(watch.tst_monitoring PROPERTIES LABELS "watch;live" SKIP_RETURN_CODE 77 TIMEOUT 900 PROCESSORS ${slots_live})

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# These tests use a real ipmi_sim, which is POSIX only. The thread sanitizer aborts a program
# that starts threads after having started a process; all of these tests do that.
if(WIN32)
    return()
endif()
find_package(Qt6 6.4 REQUIRED COMPONENTS Network)
binome_test_folder(bmc WAITS LIBS binome_core LABELS fake LONG tst_redfishvendors
    SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/ipmisim.cpp ${CMAKE_CURRENT_SOURCE_DIR}/strictbmc.cpp
            ${CMAKE_CURRENT_SOURCE_DIR}/scriptedredfish.cpp
    ENVIRONMENT TSAN_OPTIONS=die_after_fork=0)
add_dependencies(bmc_tests binomectl)

find_package(OpenSSL 3 REQUIRED COMPONENTS Crypto)
add_executable(late_thread latethread.cpp)
target_link_libraries(late_thread PRIVATE binome_core OpenSSL::Crypto)
add_dependencies(short_tests late_thread)
add_test(NAME bmc.tst_latethread COMMAND late_thread)
set_tests_properties(bmc.tst_latethread PROPERTIES LABELS fake TIMEOUT 60)

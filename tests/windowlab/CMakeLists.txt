# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the lab is POSIX only
    return()
endif()
if(BUILD_GUI)
    find_package(PkgConfig REQUIRED)
    pkg_check_modules(LIBSSH REQUIRED IMPORTED_TARGET libssh)
    find_package(Threads REQUIRED)
    binome_test_folder(windowlab PRECOMPILED binome_gui LIBS binome_app binome_translations PkgConfig::LIBSSH Threads::Threads
        SOURCES ../fake/sshserver.cpp ../fake/sshserver.h walkhands.cpp TIMEOUT 1800
        LABELS windowlab live ENVIRONMENT QT_QPA_PLATFORM=offscreen
        EXTENDED tst_commissioning tst_jobsonlab tst_wander)
    if(BINOME_SANITIZE)
        target_compile_definitions(windowlab_tests PRIVATE BINOME_SANITIZED)
    endif()
    add_dependencies(windowlab_tests binome-lab binomectl)

    add_executable(alerts_driver alertsdriver.cpp) # for tests/realpair/alerts.sh
    target_precompile_headers(alerts_driver REUSE_FROM binome_gui)
    target_link_libraries(alerts_driver PRIVATE project_qt_options Qt6::Test binome_app binome_translations)
endif()

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Fake and real servers on the loopback interface, started by the tests in this folder and others.
file(GLOB fake_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
list(FILTER fake_sources EXCLUDE REGEX "/tst_[^/]*\\.cpp$")
if(WIN32)
    list(FILTER fake_sources EXCLUDE REGEX "_posix\\.cpp$")
else()
    list(FILTER fake_sources EXCLUDE REGEX "_windows\\.cpp$")
endif()
find_package(PkgConfig REQUIRED)
pkg_check_modules(LIBSSH REQUIRED IMPORTED_TARGET libssh)
find_package(Threads REQUIRED)
binome_test_folder(fake WAITS LIBS binome_core PkgConfig::LIBSSH Threads::Threads SOURCES ${fake_sources}
    POSIX_ONLY tst_oldservers tst_sshexec tst_sshhostkeys tst_sshjump tst_sshkeys tst_sshlogin tst_sshslots
        tst_sshaliases tst_sshboot tst_sshpeers tst_sshpolicy tst_watcherlink)
add_dependencies(fake_tests binomectl)

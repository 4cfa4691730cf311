# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The watcher is for Linux only. It is a library of its own so that the window does not link libcurl.
find_package(PkgConfig REQUIRED)
pkg_check_modules(LIBCURL REQUIRED IMPORTED_TARGET libcurl>=7.69)

file(GLOB watch_sources CONFIGURE_DEPENDS *.h *.cpp)
add_library(binome_watch STATIC ${watch_sources})
binome_automoc(binome_watch)
binome_together(binome_watch)
target_precompile_headers(binome_watch REUSE_FROM binome_core)
target_link_libraries(binome_watch PUBLIC binome_core PRIVATE PkgConfig::LIBCURL)

file(GLOB watch_templates CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/watch/templates/*.json)
qt_add_resources(binome_watch watch_templates PREFIX /watch BASE ${CMAKE_SOURCE_DIR}/resources/watch
    FILES ${watch_templates})

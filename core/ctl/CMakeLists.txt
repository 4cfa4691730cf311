# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Everything except main, so that tests can use the same parsers and writers.
file(GLOB_RECURSE ctl_sources CONFIGURE_DEPENDS *.h *.cpp)
list(FILTER ctl_sources EXCLUDE REGEX "/main\\.cpp$")
if(WIN32)
    list(FILTER ctl_sources EXCLUDE REGEX "_posix\\.cpp$")
else()
    list(FILTER ctl_sources EXCLUDE REGEX "_windows\\.cpp$")
endif()
add_library(binome_ctl STATIC ${ctl_sources})
binome_automoc(binome_ctl)
binome_together(binome_ctl)
target_precompile_headers(binome_ctl REUSE_FROM binome_core)
target_link_libraries(binome_ctl PUBLIC binome_core $<TARGET_NAME_IF_EXISTS:binome_watch>)

add_executable(binomectl main.cpp)
target_compile_definitions(binomectl PRIVATE BINOME_VERSION="${PROJECT_VERSION}")
target_link_libraries(binomectl PRIVATE binome_ctl binome_translations)
if(WIN32)
    binome_windows_program(binomectl "Binôme without its window")
endif()
install(TARGETS binomectl)

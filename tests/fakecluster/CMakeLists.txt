# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB fakecluster_sources CONFIGURE_DEPENDS *.h *.cpp)
add_library(fakecluster STATIC ${fakecluster_sources})
binome_automoc(fakecluster)
binome_together(fakecluster)
target_precompile_headers(fakecluster REUSE_FROM binome_core)
target_link_libraries(fakecluster PUBLIC binome_core)

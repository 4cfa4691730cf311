# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
binome_test_folder(bundles LIBS binome_ctl)
if(NOT WIN32)
    add_test(NAME bundles.vocabulary COMMAND ${CMAKE_SOURCE_DIR}/resources/vocabulary/update.py --check)
    set_tests_properties(bundles.vocabulary PROPERTIES LABELS bundles TIMEOUT 300 PROCESSORS ${slots_computing})
endif()

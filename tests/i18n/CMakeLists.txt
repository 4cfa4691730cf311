# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
binome_test_folder(i18n SOURCES catalogfile.cpp tsfile.cpp translationrules.cpp POSIX_ONLY tst_complete)
target_compile_definitions(i18n_tests PRIVATE BINOME_LUPDATE="$<TARGET_FILE:Qt6::lupdate>")

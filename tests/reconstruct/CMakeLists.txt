# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the training cluster and the shell are POSIX only
    binome_test_folder(reconstruct LIBS binome_core POSIX_ONLY tst_generatednights tst_logcommand
        tst_logexcerpts tst_simulatednights)
else()
    binome_test_folder(reconstruct SOURCES generatednight.cpp lablogs.cpp
        LIBS binome_ctl labprobes binome_labscenario${plain})
endif()

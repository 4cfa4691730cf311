# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the training cluster is POSIX only
    return()
endif()
binome_test_folder(histories LIBS labprobes TIMEOUT 1200
    LONG tst_repairfaults tst_repairhistories
    SOURCES history.cpp operator.cpp oracle.cpp oraclerules.cpp randomevents.cpp randomhistory.cpp
        virtualcluster.cpp virtualconsole.cpp virtualfiles.cpp)

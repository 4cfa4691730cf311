# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
if(WIN32) # the training cluster is POSIX only
    return()
endif()
binome_test_folder(corelab LIBS binome_core LABELS corelab live TIMEOUT 1800
    EXTENDED tst_labactivate tst_labdrill tst_labfault tst_labfence tst_labmigrate tst_labmissedincidents tst_labnode
        tst_labpower tst_labquorumdisk tst_labrepaircommand tst_labrepairfaults tst_labsetup tst_labsplitbrain)
add_dependencies(corelab_tests binome-lab binomectl)

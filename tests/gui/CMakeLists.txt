# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
add_library(samplecluster STATIC samplecluster.cpp)
target_precompile_headers(samplecluster REUSE_FROM binome_gui)
target_link_libraries(samplecluster PUBLIC binome_gui PRIVATE project_qt_options Qt6::Test)

binome_test_folder(gui PRECOMPILED binome_gui LIBS binome_app binome_translations samplecluster
    ENVIRONMENT QT_QPA_PLATFORM=offscreen POSIX_ONLY tst_desktop tst_desktopnotifier tst_updatetls)
add_dependencies(gui_tests binome)

# Renders the sample situations into a folder for review: gui_pictures FOLDER [actions|cluster|conf|console|help|manual|emergencies]
add_executable(gui_pictures pictures.cpp actionpictures.cpp confpictures.cpp manualpictures.cpp)
binome_together(gui_pictures)
target_precompile_headers(gui_pictures REUSE_FROM binome_gui)
target_link_libraries(gui_pictures PRIVATE project_qt_options Qt6::Test binome_gui binome_translations samplecluster testplace)

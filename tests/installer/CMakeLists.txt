# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The package installer is tested on a temporary root folder.
if(UNIX)
    file(GLOB scripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/tst_*.sh)
    foreach(script ${scripts})
        get_filename_component(name ${script} NAME_WE)
        add_test(NAME installer.${name} COMMAND bash ${script} ${CMAKE_SOURCE_DIR} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
        set_tests_properties(installer.${name} PROPERTIES LABELS installer SKIP_RETURN_CODE 77)
    endforeach()
endif()

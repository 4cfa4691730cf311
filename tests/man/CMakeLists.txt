# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A man page with mandoc warnings renders differently on different systems.
file(GLOB pages CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/docs/man/*.[1-8])
if(UNIX)
    add_test(NAME man.lint COMMAND sh -c [[
command -v mandoc >/dev/null || { echo "not run: mandoc is not installed"; exit 77; }
exec mandoc -Tlint -Wwarning "$@"]] sh ${pages})
    set_tests_properties(man.lint PROPERTIES LABELS man SKIP_RETURN_CODE 77)
endif()

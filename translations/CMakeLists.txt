# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
find_package(Qt6 6.4 REQUIRED COMPONENTS LinguistTools)

# Only the target update_translations changes the .ts files, because a build must not change sources. fr.ts has all
# strings, and en.ts only the plural forms.
file(GLOB_RECURSE translated_sources CONFIGURE_DEPENDS
    ${CMAKE_SOURCE_DIR}/core/*.h ${CMAKE_SOURCE_DIR}/core/*.cpp
    ${CMAKE_SOURCE_DIR}/gui/*.h ${CMAKE_SOURCE_DIR}/gui/*.cpp)
set(lupdate ${CMAKE_COMMAND} -E env QT_SELECT=6 $<TARGET_FILE:Qt6::lupdate> -silent -I ${CMAKE_SOURCE_DIR} -no-obsolete -locations none)
# The first pass updates the message codes and lists the retired sentences, which stay translated.
set(found_ts ${CMAKE_CURRENT_BINARY_DIR}/found.ts)
set(retired_source ${CMAKE_CURRENT_BINARY_DIR}/retired.cpp)
add_custom_target(update_translations
    COMMAND ${CMAKE_COMMAND} -E rm -f ${found_ts}
    COMMAND ${lupdate} ${translated_sources} -ts ${found_ts} -target-language fr
    COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/messagecodes.py update ${found_ts} ${retired_source}
    COMMAND ${lupdate} ${translated_sources} ${retired_source} -ts ${CMAKE_CURRENT_SOURCE_DIR}/fr.ts -target-language fr
    COMMAND ${lupdate} -pluralonly ${translated_sources} ${retired_source} -ts ${CMAKE_CURRENT_SOURCE_DIR}/en.ts -target-language en
    VERBATIM)

set(ts_files ${CMAKE_CURRENT_SOURCE_DIR}/fr.ts ${CMAKE_CURRENT_SOURCE_DIR}/en.ts)
set_source_files_properties(${ts_files} PROPERTIES OUTPUT_LOCATION ${CMAKE_CURRENT_BINARY_DIR})
add_library(binome_translations STATIC)
target_link_libraries(binome_translations PRIVATE Qt6::Core)
qt_add_lrelease(binome_translations TS_FILES ${ts_files} QM_FILES_OUTPUT_VARIABLE qm_files)
qt_add_resources(binome_translations translations PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${qm_files})

# The Windows programs embed Qt's own translations. They come from the host's Qt, which has the same version.
if(WIN32)
    find_file(QTBASE_FR qtbase_fr.qm PATHS /usr/share/qt6/translations NO_CMAKE_FIND_ROOT_PATH REQUIRED)
    set_source_files_properties(${QTBASE_FR} PROPERTIES QT_RESOURCE_ALIAS qtbase_fr.qm)
    qt_add_resources(binome_translations qtbase PREFIX /i18n FILES ${QTBASE_FR})
endif()

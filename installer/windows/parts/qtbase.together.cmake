# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Compiles the sources of Qt's large libraries eight at a time, because their common headers take most of the
# time. Qt 6.4 was not written for this: the sources listed here are compiled alone because a macro or name
# clashes with another in their group. Changing the list regroups the others, and can reveal new clashes. Windows-
# specific sources are not grouped. Qt's project() reads this file, which applies once all targets are known.
function(alone target folder)
    list(TRANSFORM ARGN PREPEND ${CMAKE_SOURCE_DIR}/src/${folder}/)
    list(TRANSFORM ARGN APPEND .cpp)
    set_source_files_properties(${ARGN} TARGET_DIRECTORY ${target} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

function(compile_together)
    set_target_properties(BundledHarfbuzz Core Gui Network Widgets PROPERTIES
        UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 8)
    alone(Core corelib global/qlogging io/qurl io/qurlquery io/qurlrecode kernel/qmetaobject
        kernel/qmetaobjectbuilder serialization/qcborstreamreader serialization/qcborstreamwriter
        serialization/qcborvalue text/qstring text/qunicodetools time/qjalalicalendar)
    alone(Gui gui image/qpixmapcache kernel/qgenericpluginfactory kernel/qplatforminputcontextfactory
        kernel/qplatformintegrationfactory kernel/qplatformthemefactory kernel/qwindowsysteminterface
        text/qtextmarkdownwriter text/windows/qwindowsfontengine text/windows/qwindowsfontenginedirectwrite
        util/qpkmhandler)
    alone(Network network access/qhttpthreaddelegate access/qnetworkreplyhttpimpl access/qnetworkreplyimpl)
    set_target_properties(Network PROPERTIES UNITY_BUILD_CODE_BEFORE_INCLUDE "#undef interface") # of Windows' headers
    alone(Widgets widgets accessible/qaccessiblewidgets dialogs/qfiledialog dialogs/qfontdialog
        dialogs/qsidebar widgets/qmdiarea)
    # These targets have few sources, so a precompiled header would cost more than it saves.
    set_target_properties(DeviceDiscoverySupportPrivate FbSupportPrivate QICOPlugin QMinimalIntegrationPlugin
        QOffscreenIntegrationPlugin QSQLiteDriverPlugin QSchannelBackendPlugin QTlsBackendCertOnlyPlugin Sql
        PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endfunction()

if(CMAKE_CURRENT_SOURCE_DIR STREQUAL CMAKE_SOURCE_DIR)
    cmake_language(DEFER CALL compile_together)
endif()

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
find_package(Qt6 6.4 REQUIRED COMPONENTS Gui Widgets PrintSupport Network)
if(NOT WIN32)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Svg DBus)
    set(svg Qt6::Svg)
    # Only linked: its definitions would not match the precompiled header.
    set(dbus $<LINK_ONLY:Qt6::DBus>)
endif()
find_package(QCustomPlotQt6 QUIET)
if(NOT QCustomPlotQt6_FOUND) # Fedora's has no CMake package
    pkg_check_modules(QCUSTOMPLOT REQUIRED IMPORTED_TARGET qcustomplot-qt6)
    add_library(QCustomPlotQt6::QCustomPlotQt6 ALIAS PkgConfig::QCUSTOMPLOT)
endif()
list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/cmake)
find_package(QScintillaQt6 REQUIRED)

file(GLOB gui_sources CONFIGURE_DEPENDS */*.h */*.cpp)
list(FILTER gui_sources EXCLUDE REGEX "/main\\.cpp$")
if(WIN32)
    list(FILTER gui_sources EXCLUDE REGEX "_posix\\.cpp$")
else()
    list(FILTER gui_sources EXCLUDE REGEX "_windows\\.cpp$")
endif()
# The application startup code and the tour are a separate library from the window.
set(app_sources ${gui_sources})
list(FILTER app_sources INCLUDE REGEX "/gui/(app|tour)/[^/]+$")
list(REMOVE_ITEM gui_sources ${app_sources})

add_library(binome_gui STATIC ${gui_sources})
binome_automoc(binome_gui)
binome_together(binome_gui)
binome_precompile(binome_gui ${precompiled_gui})
target_include_directories(binome_gui PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(binome_gui PUBLIC binome_core Qt6::Gui Qt6::Widgets ${svg} Qt6::PrintSupport Qt6::Network QCustomPlotQt6::QCustomPlotQt6 QScintillaQt6::QScintillaQt6
    PRIVATE project_qt_options)
# :/icons/NAME.svg are black masks that the window tints; :/binome.svg is the application icon.
file(GLOB icons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/icons/*.svg)
if(WIN32)
    binome_painted_svg(binome_gui / 256 ${CMAKE_SOURCE_DIR}/resources/binome.svg)
    binome_painted_svg(binome_gui /icons 48 ${icons})
else()
    qt_add_resources(binome_gui icons PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources
        FILES ${CMAKE_SOURCE_DIR}/resources/binome.svg ${icons})
endif()
# :/training/NAME.binrec: recordings that replace the training cluster where it cannot run.
file(GLOB recordings CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/training/*.binrec)
qt_add_resources(binome_gui training PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources FILES ${recordings})
# :/licences/NAME.txt: the licences of the libraries and of the application.
file(GLOB licences CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/licences/*.txt)
set_source_files_properties(${CMAKE_SOURCE_DIR}/LICENSE PROPERTIES QT_RESOURCE_ALIAS licences/GPL-3.0.txt)
qt_add_resources(binome_gui licences PREFIX / BASE ${CMAKE_SOURCE_DIR}/resources
    FILES ${licences} ${CMAKE_SOURCE_DIR}/LICENSE)
# :/manual/LANGUAGE/CHAPTER.md and its pictures/CHAPTER.png, which gui_pictures renders
file(GLOB manual CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/docs/manual/*/*.md ${CMAKE_SOURCE_DIR}/docs/manual/*/pictures/*.png)
qt_add_resources(binome_gui manual PREFIX / BASE ${CMAKE_SOURCE_DIR}/docs FILES ${manual})

add_library(binome_app STATIC ${app_sources})
binome_automoc(binome_app)
binome_together(binome_app)
target_precompile_headers(binome_app REUSE_FROM binome_gui)
target_link_libraries(binome_app PUBLIC binome_gui INTERFACE ${dbus} PRIVATE project_qt_options)

add_executable(binome WIN32 app/main.cpp)
target_compile_definitions(binome PRIVATE BINOME_VERSION="${PROJECT_VERSION}")
target_link_libraries(binome PRIVATE project_qt_options binome_app binome_translations)
if(WIN32)
    binome_windows_program(binome "Binôme, console for two-node clusters")
endif()
install(TARGETS binome)

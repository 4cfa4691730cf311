# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Each program is installed by its own CMakeLists.txt. This file adds the data files and the package.
include(GNUInstallDirs)

if(BINOME_SHARED_CORE)
    binome_install_shared_core()
endif()
if(UNIX AND BUILD_GUI)
    install(FILES resources/binome.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
    install(FILES resources/binome.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
    install(FILES resources/example.binome.Binome.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
endif()
if(UNIX)
    install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright)
    install(FILES README.md README.fr.md CHANGELOG.md DESTINATION ${CMAKE_INSTALL_DOCDIR})
    file(GLOB manual_pages CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/docs/man/*.[1-8])
    foreach(page ${manual_pages})
        string(REGEX MATCH "[1-8]$" section ${page})
        install(FILES ${page} DESTINATION ${CMAKE_INSTALL_MANDIR}/man${section})
    endforeach()
endif()

# The training cluster is part of the product. The console looks for it in its own folder, then in PATH.
if(TARGET binome-lab)
    install(TARGETS binome-lab)
    install(TARGETS binome-lab-command DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/binome)
endif()
if(UNIX)
    file(GLOB completions CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/installer/linux/completion/*)
    install(FILES ${completions} DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
    install(DIRECTORY resources/schemas DESTINATION ${CMAKE_INSTALL_DATADIR}/binome)
    install(PROGRAMS resources/node/binome-query DESTINATION ${CMAKE_INSTALL_DATADIR}/binome)
endif()
if(TARGET binome_watch)
    install(FILES installer/linux/binome-watch.service DESTINATION lib/systemd/system)
    install(DIRECTORY resources/watch DESTINATION ${CMAKE_INSTALL_DATADIR}/binome)
endif()

set(CPACK_PACKAGE_NAME binome)
set(CPACK_PACKAGE_VENDOR "The Binôme authors")
set(CPACK_PACKAGE_CONTACT "The Binôme authors")
set(CPACK_RESOURCE_FILE_LICENSE ${CMAKE_SOURCE_DIR}/LICENSE)
set(CPACK_STRIP_FILES ON)
set(CPACK_GENERATOR TGZ) # for a .deb, see installer/linux/deb.sh
include(CPack)

# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# With BINOME_SHARED_CORE, the programs load core from a private library instead of each containing a copy. The library
# has no stable interface: a package must require the exact version of the package that contains it.
include(GNUInstallDirs)

# A precompiled header can be reused only with the same options, so programs get -fPIC too, instead of -fPIE.
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
target_compile_options(project_options INTERFACE -fPIC)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)

function(binome_install_shared_core)
    set_target_properties(binome_core PROPERTIES DEFINE_SYMBOL "")
    # Calls within the library then need no symbol lookup at startup.
    target_link_options(binome_core PRIVATE LINKER:-Bsymbolic-functions LINKER:--no-undefined)
    install(TARGETS binome_core LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR}/binome)

    # The relative path serves an unpacked package. The absolute one works without /proc, which $ORIGIN needs.
    set(absolute ${CMAKE_INSTALL_FULL_LIBDIR}/binome)
    file(RELATIVE_PATH relative ${CMAKE_INSTALL_FULL_BINDIR} ${absolute})
    foreach(program binomectl binome)
        if(TARGET ${program})
            set_target_properties(${program} PROPERTIES INSTALL_RPATH "$ORIGIN/${relative};${absolute}")
        endif()
    endforeach()
endfunction()

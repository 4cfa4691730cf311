# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One object library per folder could enforce the layering, but tests/arch does it better by checking every #include.
find_package(PkgConfig REQUIRED)
pkg_check_modules(LIBSSH REQUIRED IMPORTED_TARGET libssh)
pkg_check_modules(OPENIPMI REQUIRED IMPORTED_TARGET OpenIPMI)
if(WIN32)
    set(keychain advapi32) # the Windows credential store
else()
    find_package(Qt6Keychain REQUIRED)
    # Link only: it would define QT_DBUS_LIB here, and other targets could no longer share the precompiled header.
    set(keychain $<LINK_ONLY:Qt6Keychain::Qt6Keychain>)
    include_directories(SYSTEM $<TARGET_PROPERTY:Qt6Keychain::Qt6Keychain,INTERFACE_INCLUDE_DIRECTORIES>)
endif()

file(GLOB binome_core_sources CONFIGURE_DEPENDS
    base/*.h base/*.cpp model/*/*.h model/*/*.cpp parse/*.h parse/*.cpp
    clusterconf/*.h clusterconf/*.cpp clusterconf/*/*.h clusterconf/*/*.cpp
    plan/*.h plan/*.cpp provider/*.h provider/*.cpp transport/*.h transport/*.cpp bmc/*.h bmc/*.cpp
    store/*.h store/*.cpp collect/*.h collect/*.cpp action/*/*.h action/*/*.cpp config/*.h config/*.cpp
    report/*.h report/*.cpp
    stack/*.h stack/*.cpp stack/*/*.h stack/*/*.cpp session/*.h session/*.cpp access/*.h access/*.cpp
    diagnostics/*.h diagnostics/*.cpp monitor/*.h monitor/*.cpp setup/*.h setup/*.cpp
    setup/*/*.h setup/*/*.cpp incidents/*.h incidents/*.cpp incidents/*/*.h incidents/*/*.cpp)
if(WIN32)
    list(FILTER binome_core_sources EXCLUDE REGEX "_posix\\.cpp$")
else()
    list(FILTER binome_core_sources EXCLUDE REGEX "_windows\\.cpp$")
endif()

if(BINOME_SHARED_CORE)
    add_library(binome_core SHARED ${binome_core_sources})
else()
    add_library(binome_core STATIC ${binome_core_sources})
endif()
binome_automoc(binome_core)
# The first has its own compile definition, and the test programs replace the second.
binome_together(binome_core core/config/settingkeys.cpp core/model/health/raised.cpp)
binome_cover(binome_core)
binome_precompile(binome_core ${precompiled_core})
target_include_directories(binome_core PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(binome_core
    PUBLIC project_qt_options Qt6::Core Qt6::Network Qt6::Sql tl::expected
    PRIVATE PkgConfig::LIBSSH PkgConfig::OPENIPMI ${keychain})
if(WIN32)
    # The flags for static linking. They are PUBLIC, or other targets could not share the precompiled header.
    target_compile_options(binome_core
        PUBLIC ${LIBSSH_CFLAGS_OTHER} ${OPENIPMI_CFLAGS_OTHER})
    target_link_libraries(binome_core PRIVATE crypt32 secur32) # to find Pageant
    # See base/regexp_windows.cpp.
    target_link_options(binome_core INTERFACE
        -Wl,--wrap=pcre2_jit_stack_free_16 -Wl,--undefined=__wrap_pcre2_jit_stack_free_16)
    # The static libssh links libcrypto, but does not provide its headers.
    find_path(OPENSSL_INCLUDE_DIR openssl/crypto.h REQUIRED)
    target_include_directories(binome_core SYSTEM PRIVATE ${OPENSSL_INCLUDE_DIR})
else()
    find_package(OpenSSL 3 REQUIRED COMPONENTS Crypto)
    target_link_libraries(binome_core PRIVATE OpenSSL::Crypto)
endif()
target_link_options(binome_core INTERFACE LINKER:--undefined=binomeOpenSslOutlivesThreads) # base/opensslexit.h
set_source_files_properties(config/settingkeys.cpp PROPERTIES
    COMPILE_DEFINITIONS BINOME_UPDATE_ADDRESS="${BINOME_UPDATE_ADDRESS}")
file(GLOB schemas CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/schema/*.words ${CMAKE_SOURCE_DIR}/resources/schema/*.settings)
qt_add_resources(binome_core schema PREFIX /schema BASE ${CMAKE_SOURCE_DIR}/resources/schema FILES ${schemas})
qt_add_resources(binome_core vocabulary PREFIX /vocabulary BASE ${CMAKE_SOURCE_DIR}/resources/vocabulary
    FILES ${CMAKE_SOURCE_DIR}/resources/vocabulary/binome.words ${CMAKE_SOURCE_DIR}/resources/vocabulary/tools.words)
qt_add_resources(binome_core messages PREFIX /messages BASE ${CMAKE_SOURCE_DIR}/translations
    FILES ${CMAKE_SOURCE_DIR}/translations/messages.jsonl)
file(GLOB node_scripts CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/node/*.pl ${CMAKE_SOURCE_DIR}/resources/node/*.sh
    ${CMAKE_SOURCE_DIR}/resources/node/binome-query)
qt_add_resources(binome_core node PREFIX /node BASE ${CMAKE_SOURCE_DIR}/resources/node
    FILES ${node_scripts})

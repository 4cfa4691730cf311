# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Precompiles the headers that most sources of a kind include, which account for a third of the build time. Sources must
# still include what they use, because clang-tidy and builds with CMAKE_DISABLE_PRECOMPILE_HEADERS=ON do not use these
# lists.
set(precompiled_std <algorithm> <array> <chrono> <functional> <map> <memory> <optional> <string> <utility> <vector>)
set(precompiled_core ${precompiled_std} <cmath> <mutex> <stop_token> <variant> <tl/expected.hpp>
    <QByteArrayView> <QCoreApplication> <QDateTime> <QDir> <QFile> <QFileInfo> <QFuture> <QHash> <QJsonArray>
    <QJsonDocument> <QJsonObject> <QLoggingCategory> <QMap> <QPromise> <QRegularExpression> <QSet> <QTimer>)
# Joint builds are clean builds, so making every source depend on the model costs them little.
set(shared_templates ${CMAKE_CURRENT_LIST_DIR}/sharedtemplates.hxx)
if(BINOME_TOGETHER AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT WIN32)
    list(APPEND precompiled_core ${shared_templates})
endif()
set(precompiled_gui ${precompiled_core} <QApplication> <QCheckBox> <QClipboard> <QComboBox> <QDialogButtonBox>
    <QEvent> <QHeaderView> <QLabel> <QLineEdit> <QListWidget> <QMenu> <QPainter> <QPointer> <QPushButton>
    <QStackedWidget> <QTableView> <QToolButton> <QTreeView> <QVBoxLayout>)

# A precompiled header contains its build folder, so ccache would treat each clone's as different. A checksum file next
# to it identifies its content. With clang, CMake's default options also put the folder on every command line.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
    # A system update changes the timestamps of headers, but ccache still returns the same precompiled header.
    list(APPEND CMAKE_CXX_COMPILE_OPTIONS_CREATE_PCH -Xclang -fno-pch-timestamp)
endif()

# A checksum of a file and of the project headers that it includes. Editing one of them reruns CMake.
function(binome_sum_with_includes file result)
    set(queue ${file})
    while(queue)
        list(POP_FRONT queue header)
        if(header IN_LIST seen)
            continue()
        endif()
        list(APPEND seen ${header})
        file(SHA256 ${header} sum)
        string(APPEND sums ${sum})
        file(STRINGS ${header} includes REGEX "^#include \"")
        list(TRANSFORM includes REPLACE "^#include \"([^\"]+)\".*" "${CMAKE_SOURCE_DIR}/\\1")
        list(APPEND queue ${includes})
    endwhile()
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${seen})
    string(SHA256 sum ${sums})
    set(${result} ${sum} PARENT_SCOPE)
endfunction()

# Compiles the inline functions and templates of a precompiled header once, for all programs that
# link the target, instead of in every object. Some refer to symbols that no library exports, so the linker has
# to drop the unused ones. An optimized build gains nothing: it inlines them in every object.
function(binome_compile_header_once target header)
    # CMake writes this file later, but requires a source with properties to exist.
    if(NOT EXISTS ${header}.cxx)
        file(WRITE ${header}.cxx "")
    endif()
    set_source_files_properties(${header}.cxx PROPERTIES COMPILE_OPTIONS -fpch-codegen)
    separate_arguments(flags NATIVE_COMMAND "${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_DEBUG}")
    # With sanitizers, optimizing this one object saves a quarter of the time of a CPU-bound test.
    if(BINOME_SANITIZE AND target STREQUAL "binome_core")
        list(APPEND flags -O1)
    endif()
    add_custom_command(OUTPUT ${header}.o DEPENDS ${header}.pch
        COMMAND ${CMAKE_CXX_COMPILER} ${flags} $<TARGET_PROPERTY:${target},COMPILE_OPTIONS> -fPIC
            -Wno-unused-command-line-argument
            -c ${header}.pch -o ${header}.o
        COMMAND_EXPAND_LISTS VERBATIM)
    # Not a source of the target: its precompiled header would wait for this object in turn.
    add_custom_target(${target}_templates DEPENDS ${header}.o)
    # The window's object has core's templates too, and the linker keeps the first copy.
    set_property(GLOBAL APPEND PROPERTY binome_template_objects ${header}.o)
    get_property(objects GLOBAL PROPERTY binome_template_objects)
    target_link_options(${target} INTERFACE ${objects} LINKER:--gc-sections)
    set_property(TARGET ${target} APPEND PROPERTY INTERFACE_LINK_DEPENDS ${header}.o)
endfunction()

function(binome_precompile target)
    target_precompile_headers(${target} PRIVATE ${ARGN})
    set(header ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/cmake_pch.hxx)
    set(contents ${ARGN})
    if(shared_templates IN_LIST contents)
        list(REMOVE_ITEM contents ${shared_templates})
        binome_sum_with_includes(${shared_templates} sum)
        list(APPEND contents ${sum})
        if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND CMAKE_GENERATOR STREQUAL "Ninja")
            binome_compile_header_once(${target} ${header})
        endif()
    endif()
    get_target_property(moc Qt6::moc LOCATION)
    file(TIMESTAMP ${moc} built)
    file(WRITE ${header}${CMAKE_PCH_EXTENSION}.sum "${contents} Qt ${Qt6_VERSION} of ${built}")
endfunction()

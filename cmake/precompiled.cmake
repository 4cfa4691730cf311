# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What most sources of a kind include, read once by the compiler: a third of the time of a build. The
# sources name what they use all the same, for clang-tidy reads them without these lists;
# CMAKE_DISABLE_PRECOMPILE_HEADERS=ON builds so, too.
set(precompiled_std <algorithm> <array> <chrono> <functional> <map> <memory> <optional> <string> <utility> <vector>)
set(precompiled_core ${precompiled_std} <cmath> <mutex> <stop_token> <variant> <tl/expected.hpp>
    <QByteArrayView> <QCoreApplication> <QDateTime> <QDir> <QFile> <QFileInfo> <QFuture> <QHash> <QJsonArray>
    <QJsonDocument> <QJsonObject> <QLoggingCategory> <QMap> <QPromise> <QRegularExpression> <QSet> <QTimer>)
set(precompiled_gui ${precompiled_core} <QApplication> <QCheckBox> <QClipboard> <QComboBox> <QDialogButtonBox>
    <QEvent> <QHeaderView> <QLabel> <QLineEdit> <QListWidget> <QMenu> <QPainter> <QPointer> <QPushButton>
    <QStackedWidget> <QTableView> <QToolButton> <QTreeView> <QVBoxLayout>)

# clang's header names the folder it was made in, and a compiler cache would take each clone's for another one:
# the sum beside it says what is in it. CMake's own way to use it names the folder on each command line, too.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
    # An update of the system gives its headers another time, and the cache still has this one for them.
    list(APPEND CMAKE_CXX_COMPILE_OPTIONS_CREATE_PCH -Xclang -fno-pch-timestamp)
endif()
function(binome_precompile target)
    target_precompile_headers(${target} PRIVATE ${ARGN})
    get_target_property(moc Qt6::moc IMPORTED_LOCATION)
    file(TIMESTAMP ${moc} built)
    file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/cmake_pch.hxx.pch.sum
        "${ARGN} Qt ${Qt6_VERSION} of ${built}")
endfunction()

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/statewords.h"

#include <QMap>
#include <QString>

#include <array>

namespace Core
{
enum class ConfigurationKind : quint8 { Package, Bridge, Guest, File };
template <>
inline constexpr auto enumWords<ConfigurationKind> = std::array{"package", "bridge", "guest",
                                                                "file"};

// What a node has installed and configured, from a list of allowed sources and without secrets.
struct NodeConfiguration {
    using Texts = QMap<QString, QString>; // by name or path
    QMap<ConfigurationKind, Texts> items;
    friend bool operator==(const NodeConfiguration &, const NodeConfiguration &) = default;
};
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/base/error.h"
#include "core/base/names.h"
#include "core/model/prediction/clusterkind.h"

#include <optional>

namespace Core
{
// The largest file that pmxcfs stores.
constexpr qsizetype largestClusterConf = 128 * 1024; // bytes

// One node's cluster.conf or corosync.conf files, passwords included. For the editor only: never
// record or store them unredacted.
struct ConfFiles {
    NodeName node;
    std::optional<QByteArray> committed; // /etc/pve/cluster.conf, if it exists
    std::optional<QByteArray> pending; // /etc/pve/cluster.conf.new
    std::optional<QByteArray> local; // /etc/cluster/cluster.conf, which cman reads

    // The text to edit; without pmxcfs there is only the local copy. Empty if neither exists.
    QByteArray opened() const { return committed.value_or(local.value_or(QByteArray())); }
    friend bool operator==(const ConfFiles &, const ConfFiles &) = default;
};

// Prints a node's three files, each preceded by its size in bytes.
Command confFilesCommand(const QString &rootPrefix, const ConfigurationFiles &files);
// Fails with ParseFailed if the output has another format, and with Stale if a file changed while
// it was read.
Expected<ConfFiles> parseConfFiles(const NodeName &node, QByteArrayView answer);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/document.h"

namespace Core
{
// When an activated change takes effect (cluster 3.2; qdisk(5), RHEL 6 Cluster Administration 9.4).
enum class Effect : quint8 {
    Live, // as soon as the new version runs
    QuorumDaemon, // after a restart of qdiskd on each node
    Cluster, // after a stop of cman on all nodes at once
    ServiceManager, // after a start of rgmanager on each node, which stays down without <rm>
    Corosync, // after a restart of corosync on each node, one after the other
    QuorumDisk, // after a start of qdiskd on each node
    QuorumServer, // after a start or restart of corosync-qdevice on each node
};
Message effectText(Effect effect); // "needs a restart of qdiskd on each node"

// One semantic difference between two files. Comments, white space, quotes and the order of
// attributes are ignored.
struct ConfChange {
    Message text; // "fence device ipmi2: address changed from ... to ..."; secrets are masked
    Effect effect = Effect::Cluster;
    std::optional<TextSpan> before; // position in the old text, if present there
    std::optional<TextSpan> after;
    bool needsClusterStop = false; // the nodes cannot restart one at a time
    friend bool operator==(const ConfChange &, const ConfChange &) = default;
};

// In the order of the new text, with removed elements at their former position. Elements are
// matched by identity (a device by its name, a guest by its number), even if they moved.
QList<ConfChange> changesOf(const Document &before, const Document &after);

// Like changesOf(), for two unparsed files of either kind. ParseFailed if one of them is not
// well-formed.
Expected<QList<ConfChange>> changesBetween(const QByteArray &before, const QByteArray &after);
// Fails with ParseFailed if the text is not well-formed.
Expected<void> checkWellFormed(const QByteArray &text);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/copydecision.h"

#include <memory>

namespace Core
{
// One restore as planned. Its steps each keep a copy.
struct Restore {
    CopyDecision decision;
    SavedVersion version;
    QStringList groups = {};
    QStringList groupsOnPeer = {}; // those that the peer can open, being Primary
    NodeName peer = {};
    QMap<NodeName, qint64> lastStarts = {}; // of the guest, when the plan was made
    QStringList disks = {}; // likewise
    QString folder = {}; // see CopyRequest
    QStringList mixtures = {}; // half-written volumes that nothing has used since

    const NodeName &node() const { return version.node; }
    int guest() const { return version.owner.guest; }
};

// What the first steps find, for the later ones.
struct RestoreProgress {
    LogicalVolumes current; // on the node
    LogicalVolumes onPeer;
    QMap<QString, QString> checksums; // of the saved copies, by volume
    // The size and checksum of each volume before this attempt. Mixtures are left out.
    QMap<QString, SavedVolume> replaced;
    bool hasWritten = false;
};
using SharedRestoreProgress = std::shared_ptr<RestoreProgress>;
} // namespace Core

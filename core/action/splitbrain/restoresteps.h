// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/copydecision.h"
#include "core/action/splitbrain/copyfolder.h"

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

    const NodeName &node() const { return version.node; }
    int guest() const { return version.owner.guest; }
};

// For the files that keep the data being replaced, which go beside the saved copies.
QList<FolderNeed> folderNeedsOf(const Restore &restore);
// Checks everything, saves every volume that is replaced, and only then writes.
std::vector<Step> restoreSteps(const Restore &restore);
} // namespace Core

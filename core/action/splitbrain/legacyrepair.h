// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/clustersnapshot.h"
#include "core/model/facts/hatool.h"
#include "core/store/journalentry.h"

// Release 0.1 kept no record on the nodes and no typed effects in the audit log. What its
// interrupted repairs left undone can only be read from the commands that the log holds.
namespace Core
{
// A copy that waits to be written back onto its volume.
struct VolumeReturn {
    QString volume; // "GROUP/VOLUME"
    QString file; // the copy, on the disk of `on`
    NodeName on;
    bool begun = false; // but unfinished: the volume holds mixed data, even if a guest uses it
    friend bool operator==(const VolumeReturn &, const VolumeReturn &) = default;
};

struct SplitBrainPast {
    QList<StoppedGuest> stopped; // by a repair, and not started since
    QList<NodeName> lowered; // made Secondary for a repair, and not Primary since
    QList<VolumeReturn> returns; // promised when the other side overwrote these volumes
    QStringList files; // that a repair began to write
    NodeName victim; // of the latest repair
    QDateTime at;
    friend bool operator==(const SplitBrainPast &, const SplitBrainPast &) = default;
};

// `entries`: newest first, as Journal::entries() returns them. Skips those of other clusters and
// one that is still running. Pure.
SplitBrainPast splitBrainPast(const QList<JournalEntry> &entries, const QString &cluster,
                              const ResourceName &resource, const HaTool *tool);
// The part that still applies, as a record at revision 0, which no node has yet. None: nothing
// does.
std::optional<RepairRecord> legacyRecord(const SplitBrainPast &past, const ResourceName &resource,
                                         const ClusterSnapshot &snapshot);
} // namespace Core

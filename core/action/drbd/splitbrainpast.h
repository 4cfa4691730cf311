// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/hatool.h"
#include "core/store/journalentry.h"

// What repairs of a split brain that stopped half way left behind, as the journal tells it.
namespace Core
{
struct StoppedGuest {
    int id = 0;
    bool highlyAvailable = false;
    NodeName on;
    friend bool operator==(const StoppedGuest &, const StoppedGuest &) = default;
};
// A copy that waits to be written back onto its volume.
struct VolumeReturn {
    QString volume; // "GROUP/VOLUME"
    QString file; // the copy, on the disk of `on`
    QString aside; // where what the volume holds now is copied to before; empty: it need not be
    NodeName on;
    Bytes size; // of the volume; 0: not known yet
    bool gone = false; // the other side never had it: it is made again before
    bool begun = false; // and did not end: the volume is a mixture, whoever runs on it
    friend bool operator==(const VolumeReturn &, const VolumeReturn &) = default;
};

struct SplitBrainPast {
    QList<StoppedGuest> stopped; // for a repair, and by nobody started since
    QList<NodeName> lowered; // made Secondary for a repair, and not Primary since
    QList<VolumeReturn> returns; // promised when the other side's copy overwrote these
    QStringList files; // that a repair began to write
    bool leftNothing() const { return stopped.isEmpty() && lowered.isEmpty() && returns.isEmpty(); }
    friend bool operator==(const SplitBrainPast &, const SplitBrainPast &) = default;
};

// entries: the newest first, as Journal::entries() gives them; those of other clusters, and one
// that runs still, are passed over. Also read from the journals of earlier releases. `tool`: of
// the cluster's kind. Pure.
SplitBrainPast splitBrainPast(const QList<JournalEntry> &entries, const QString &cluster,
                              const ResourceName &resource, const HaTool *tool);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/doubled.h"
#include "core/model/facts/link.h"
#include "core/model/facts/machine.h"

#include <memory>

namespace Core
{
class ClusterKind;

// The whole cluster at one moment, immutable once published. Two snapshots are equal if no fact
// changed, regardless of the time between them.
struct ClusterSnapshot {
    quint64 revision = 0; // incremented at each publication; not compared
    QString clusterName;
    QMap<NodeName, Machine> machines;
    QList<Link> links; // derived by applied(): see patch.h
    std::optional<ClusterConfig>
        configuration; // from the machine that reported the highest version
    DuplicateGuests doubled; // also derived by applied()
    const ClusterKind *kind = nullptr; // from the nodes' providers; read it with kindOf()
    QStringList acceptedRisks = {}; // see riskId()
    QStringList acceptedSettings = {}; // checked by a user; see settingId()
    friend bool operator==(const ClusterSnapshot &a, const ClusterSnapshot &b)
    {
        return a.clusterName == b.clusterName && a.machines == b.machines && a.links == b.links
            && a.configuration == b.configuration && a.doubled == b.doubled
            && a.acceptedRisks == b.acceptedRisks && a.acceptedSettings == b.acceptedSettings;
    }
};
using SnapshotPtr = std::shared_ptr<const ClusterSnapshot>;

// Compares without the values that change on an idle cluster: DRBD request counters (but not the
// out-of-sync amount), interface byte counts, link latency and uptime.
bool equalIgnoringCounters(const ClusterSnapshot &a, const ClusterSnapshot &b);
// Also ignores how far a running resync, verification or migration has come.
bool equalIgnoringProgress(const ClusterSnapshot &a, const ClusterSnapshot &b);

// The members of kind Node, in name order.
QList<NodeName> nodesOf(const ClusterSnapshot &snapshot);
// The other node of a two-node cluster; empty when there are not exactly two.
NodeName peerOf(const ClusterSnapshot &snapshot, const NodeName &node);
} // namespace Core

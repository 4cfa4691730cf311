// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// Clusters whose guests are all under HA and replicated, half of them on each node.
namespace LargeClusters
{
// The snapshots that one event produces, in order.
struct Change {
    const char *name;
    QList<Core::ClusterSnapshot> steps;
};

struct Cluster {
    const char *name;
    Core::ClusterSnapshot healthy;
    QList<Change> changes; // each continues from the one before, and the last ends healthy
};

Cluster proxmoxVe(int guestCount); // version 9 with ZFS replication, like the Office cluster
Cluster proxmoxVe3(int guestCount); // with DRBD
} // namespace LargeClusters

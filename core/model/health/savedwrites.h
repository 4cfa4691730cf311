// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

// The read-only copies that keep the writes which a failover left on the old node.
namespace Core
{
struct SavedWrites {
    NodeName node;
    int guest = 0;
    QList<ZfsSavedCopy> copies = {};
    Bytes size() const;
    QStringList datasets() const;
};

QList<SavedWrites> savedWritesOf(const ClusterSnapshot &snapshot); // as each node last listed them
struct ReplicatedVolume {
    QString name; // "tank:vm-100-disk-0"
    QString dataset;
    friend bool operator==(const ReplicatedVolume &, const ReplicatedVolume &) = default;
};
// What a job of the guest replicates, including its unused disks.
QList<ReplicatedVolume> replicatedVolumesOf(int guest, const GuestStorage &files);
// The datasets that the guest's job replicates, and those of them that `node` last listed.
QStringList replicatedDatasetsOf(int guest, const ClusterSnapshot &snapshot);
QStringList listedDatasetsOf(int guest, const Machine &node, const ClusterSnapshot &snapshot);
// Whether the node has a copy of the current state of each of them.
bool areWritesSaved(int guest, const Machine &node, const ClusterSnapshot &snapshot);
Message savedWritesReadingAdvice(const SavedWrites &saved);
Problems savedWritesProblems(const ClusterSnapshot &snapshot);
} // namespace Core

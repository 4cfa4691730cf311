// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QMap>
#include <QSet>

namespace Gui
{
// Article runs Proxmox VE 3 with DRBD, and Office runs Proxmox VE 9 with ZFS replication.
enum class LabCluster : quint8 { Article, Office };

// The actual state of the training cluster, from `binome-lab status --json` (docs/lab.md). It is
// independent of the console's snapshot, so a wrong snapshot cannot solve an exercise.
struct LabMachine {
    bool up = false; // false while the machine is off or booting
    int members = 0; // nodes that it counts as members
    int victims = 0; // nodes that its fenced is still trying to fence
    bool quorumDisk = false; // whether it counts the quorum disk's vote
    QString address;
    int port = 0; // SSH port
    bool plugged = true; // it has mains power
    bool inMaintenance = false;
    bool upToDate = false; // no package is pending, and the newest kernel is running
};
struct LabCopy { // a side of a DRBD resource
    bool primary = false;
    bool same = false; // Connected and UpToDate
    qint64 outOfSyncKiB = 0;
};
struct LabTruth {
    LabCluster cluster = LabCluster::Article;
    QString folder;
    QMap<QString, LabMachine> machines;
    QSet<QString> cut; // links: "drbd", "lan:node1"
    QList<LabCopy> copies;
    QMap<int, QString> guests; // the node of each guest; empty if it is not running
    QSet<int> replicated; // guests whose ZFS replica is complete, and whose last job succeeded
    QMap<int, QString> haStates; // of the guests under HA: "started"
};
Core::Expected<LabTruth> parseLabStatus(const QByteArray &json);

bool areReplicasInSync(const LabTruth &truth); // checks both sides of every resource
bool allGuestsRun(const LabTruth &truth);
bool allHaGuestsRun(const LabTruth &truth);
bool allHaGuestsAreReplicated(const LabTruth &truth);
bool areBothNodesInService(const LabTruth &truth); // members, and not in maintenance
// Whether the cluster is fully healthy, so that an exercise may begin.
bool isLabHealthy(const LabTruth &truth);
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/verdict.h"

// The recent tasks of a Proxmox VE 4 to 9 cluster, from all users. Pure; any thread.
namespace Core
{
struct ClusterTask {
    NodeName node;
    PveTask task;
    friend bool operator==(const ClusterTask &, const ClusterTask &) = default;
};

// Whether the cluster is of the type that has tasks, backup logs and an HaOverview.
bool isProxmoxVe4OrLater(const ClusterSnapshot &snapshot);

// Newest first. An unreachable node keeps its last list, in which no task counts as running.
QList<ClusterTask> tasksOf(const ClusterSnapshot &snapshot);
// One sentence for each node whose list is missing or outdated.
MessageList taskListGaps(const ClusterSnapshot &snapshot);

Message titleOf(const PveTask &task); // "Start VM"; an unknown type is shown as it is
Message resultOf(const PveTask &task); // "running", "OK", or the reason for the failure
QString reasonOf(const PveTask &task); // the most specific text known
} // namespace Core

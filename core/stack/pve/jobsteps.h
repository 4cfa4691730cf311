// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Creates, runs, pauses and deletes the storage replication job of a guest.
namespace Core
{
struct GuestJob {
    int guest = 0;
    QString id; // "100-0"
    NodeName source;
    NodeName target;
    QStringList volumes = {}; // "vm-100-disk-0"
};

Step createJobStep(const GuestJob &job, std::chrono::minutes interval, const QString &comment);
// Runs the job once, from whichever node has the guest by then. Verified by the snapshot of each
// volume on the other node.
Step runJobStep(const GuestJob &job);
// Disables or enables the jobs, from any node with quorum.
Step pauseJobsStep(const NodeName &by, const QStringList &jobs);
Step resumeJobsStep(const NodeName &by, const QStringList &jobs);
// Deletes the job and the replica. Proxmox VE does not check that the original exists.
Step deleteJobStep(const GuestJob &job);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/divergence.h"
#include "core/model/health/problem.h"
#include "core/model/health/replication.h"

namespace Core
{
// The copies of the guests' data: DRBD resources, replication jobs and pools.
struct DataHealth {
    Problems problems;
    Verdict good; // the Data verdict when no problem affects it
};

DataHealth dataHealthOf(const ClusterSnapshot &snapshot, const QList<ReplicationView> &replication,
                        const QList<Apart> &apart);

Verdict resourceVerdict(const ReplicationView &resource);
bool hasLostDisk(const ReplicationView &resource);
} // namespace Core

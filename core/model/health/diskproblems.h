// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/poolhealth.h"
#include "core/model/health/problem.h"
#include "core/model/prediction/prediction.h"

// The problems of the nodes' pools and physical disks.
namespace Core
{
Problems poolProblems(QList<PoolStatus> pools); // the worst pool first
// No guest can migrate off a suspended pool, and HA sees no reason to move one.
void adviseFailoverFromLostPools(Problems &problems, const QList<Prediction> &failures);
// Whether a member has failed or has errors, and no resilver is running.
bool needsDiskReplacement(const ZfsPoolReport &report);
Problems unbootableDiskProblems(const ClusterSnapshot &snapshot);
Problems failingDiskProblems(const ClusterSnapshot &snapshot);
} // namespace Core

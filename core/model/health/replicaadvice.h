// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"
#include "core/model/health/replicationjob.h"

// What to do about a ZFS replica.
namespace Core
{
Message replicaAdvice(ReplicaState state); // empty if the problem's default applies

// Replaces the fixes of other problems that would lose writes, or that need a missing volume.
// Runs after the default fixes have been added.
void guardAdviceOnReplicas(Problems &problems, const QList<GuestView> &guests,
                           const ClusterSnapshot &snapshot);
} // namespace Core

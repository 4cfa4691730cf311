// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"

// What the tasks and the files of Proxmox VE 4 to 9 say about a problem. Pure; any thread.
namespace Core
{
// Says why a guest is stopped, or why a node is out of the cluster. A guest that a user has shut
// down becomes advice.
void addPveCauses(Problems &problems, const QList<GuestView> &guests,
                  const ClusterSnapshot &snapshot);

// The HA guests that the manager keeps trying to move, without success.
Problems failingMoveProblems(const ClusterSnapshot &snapshot);
} // namespace Core

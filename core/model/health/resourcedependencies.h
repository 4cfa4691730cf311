// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"

namespace Core
{
// Sets Problem::needs from Pacemaker's groups, colocations and orders. Adds a problem for each
// disabled resource that keeps others from running.
void addResourceDependencies(Problems &problems, const QList<GuestView> &guests,
                             const ClusterSnapshot &snapshot);

// Whether the subject of `effect` only waits for that of `cause`.
bool waitsForResource(const Problem &effect, const Problem &cause);
} // namespace Core

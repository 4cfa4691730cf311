// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

// The only place that words a verdict from problems. Each takes the state of the worst problem that
// affects it; among equals, the first in the list leads. `good` applies if there is none.
namespace Core
{
Verdict serviceVerdict(const Problems &problems, const Verdict &good,
                       const ClusterSnapshot &snapshot);
Verdict dataVerdict(const Problems &problems, const Verdict &good);
Verdict nextFailureVerdict(const Problems &problems, const Verdict &predicted);

Verdict verdictOf(const Problem &problem); // on its subject alone
} // namespace Core

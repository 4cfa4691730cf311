// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// How a node gives up the vote of the quorum server.
struct QuorumCut {
    Command cut; // also starts a timer that undoes it
    Command restore;
    std::chrono::seconds longest{0}; // until that timer fires
};

// Both nodes lose the vote for a short time.
ActionPlan planQuorumLoss(const QuorumCut &method, const Verb &verb,
                          const ClusterSnapshot &snapshot);
} // namespace Core

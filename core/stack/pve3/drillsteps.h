// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/node/drillnetwork.h"
#include "core/model/foretold.h"

namespace Core
{
struct DrillWish {
    Verb verb;
    BmcWay way; // by which its power is cut, and comes back
    NodeName survivor;
    Member victim; // as the survivor lists it before
    NetworkCut network; // where that is what is lost
};
Foretold foretoldOf(const Verb &drill, const ClusterSnapshot &snapshot);

// The cut, the failover, the way back, the node's return; what came beside what was foretold is the
// last word.
std::vector<Step> drillSteps(const DrillWish &wish);
} // namespace Core

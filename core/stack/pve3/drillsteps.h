// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/node/drillnetwork.h"
#include "core/model/prediction.h"

namespace Core
{
struct DrillRequest {
    Verb verb;
    BmcWay way; // by which its power is cut, and comes back
    NodeName survivor;
    Member victim; // as the survivor lists it before
    NetworkCut network; // where that is what is lost
};
Prediction predictionOf(const Verb &drill, const ClusterSnapshot &snapshot);

// The cut, the failover, the way back, the node's return; what came beside what was foretold is the
// last word.
std::vector<Step> drillSteps(const DrillRequest &wish);
} // namespace Core

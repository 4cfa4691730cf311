// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction/clusterkind.h"

// Whether Pacemaker can fence a node, based on the fencer's replies and the fencing history.
namespace Core
{
Consequence pacemakerFencing(const NodeName &victim, bool isBmcAlsoLost, const NodeName &by,
                             const ClusterSnapshot &snapshot);
// The node whose fencing delay exceeds the longest possible delay of the other. Empty if there is
// none.
NodeName nodeWithLongerFenceDelay(const ClusterSnapshot &snapshot);
// The configured delays and SBD's timeout, or nullopt if SBD chooses its timeout itself.
std::optional<TimeRange> totalFenceDelay(const NodeName &victim, const ClusterSnapshot &snapshot);
// How long the controller waits before it runs the scheduler again (transition-delay).
std::chrono::milliseconds transitionDelayOn(const NodeName &node, const ClusterSnapshot &snapshot);
// The device has failed and has not started again since.
bool isBroken(const PacemakerResource &device, const PacemakerStatus &status);
// The newest completed attempt to fence the node, if it failed.
const FenceEvent *lastFailedFencing(const NodeName &node, const PacemakerStatus &status);

bool fencesOnlyWithSbd(const ClusterSnapshot &snapshot);
} // namespace Core

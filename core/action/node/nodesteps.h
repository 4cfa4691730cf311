// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

// A node that goes down and comes up, whatever cluster it is in.
namespace Core
{
// By its own init; `way`: of the power that is seen off afterwards.
Step haltStep(const BmcWay &way);
// Verified when the node no longer responds and `peer` no longer lists it as a member. An empty
// `peer` means that the node is the last one.
Step haltWithoutBmcStep(const NodeName &node, const NodeName &peer);
// Verified by its uptime, which begins anew, or by its silence.
Step rebootStep(const NodeName &node);
// That it is up anew by its own word, where no other node tells of its return. `snapshot`: of
// before.
Step bootStep(const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core

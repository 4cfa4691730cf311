// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/model/facts/powerproof.h"

// The proof required before the other nodes treat a node as dead (rules 5 and 7), and the steps
// that follow.
namespace Core
{
// Requires two consecutive "off" readings right before the next steps. Any other reply ends the
// action.
Step verifyPoweredOffStep(const BmcRoute &route);
// Queries a BMC through a node. Also passes if the BMC does not respond or rejects the login.
Step recheckPowerStep(const BmcRoute &route);
// The point of no return; verified by the quorum state. Only Proxmox VE has pvecm; elsewhere
// corosync's own tool is used.
Step lowerVotesStep(const NodeName &node, bool hasPvecm = true);
// Reports the recovery that a node performs automatically once it regains quorum.
void reportRecovery(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core

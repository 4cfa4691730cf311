// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/bmcorder.h"
#include "core/plan/plan.h"

// Steps that act through a machine's BMC.
namespace Core
{
// The route to the BMC: directly from this workstation if that works or no other route is known,
// else ipmitool on a node whose last query succeeded.
BmcRoute bmcRouteTo(const NodeName &node, const ClusterSnapshot &snapshot);
// The command as it would be typed, without the way the password is passed.
QString bmcCommandPreview(const BmcRoute &route, const QString &arguments);
// Adds a warning if the last query on that route failed, and a note if the route goes through a
// node.
void reportBmcPath(ActionPlan &plan, const BmcRoute &route, const ClusterSnapshot &snapshot);

// Reads twice, since a BMC may report its previous state right after a command.
Expected<void> awaitStablePowerState(Shell &shell, const BmcRoute &route, PowerState targetState);
Step powerStep(const BmcRoute &route, PowerState targetState);
Step checkStillOffStep(const BmcRoute &route);
// Checks only that the BMC accepts the command; the caller adds the verification. An LED command
// ends as not confirmed.
Step bmcOperationStep(const BmcRoute &route, BmcOperation order);
} // namespace Core

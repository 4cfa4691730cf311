// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/node/drillplan.h"

namespace Core
{
// The node resets itself, so no BMC is needed. The caller adds the steps that bring the node back.
DrillMethod selfResetMethod(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot);
// Plans a drill in which both nodes briefly lose the vote of the quorum server.
ActionPlan planQuorumDrill(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core

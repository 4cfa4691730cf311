// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/node/nodedraft.h"

namespace Core
{
// Maintenance plans: emptying a node, returning it to service, and cluster-wide maintenance mode.
void planNodeStandby(NodeDraft &draft);
void planReturnToService(NodeDraft &draft);
ActionPlan planMaintenanceMode(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core

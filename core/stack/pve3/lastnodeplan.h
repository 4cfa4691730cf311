// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/node/nodedraft.h"

// Plans for the last running node, which has no peer to observe it, take its guests or keep quorum.
namespace Core
{
// Whether the node is reachable, the others are off or seen by no machine, and the verb is
// ShutDownNode, RebootNode, EndMaintenance or JoinCluster.
bool appliesToLastNode(const Verb &verb, const ClusterSnapshot &snapshot);
// Requires an administrator, because it overrides the quorum interlock. If no BMC confirms that
// another node is off, the user must confirm it by typing "absolutely NODE". Pure; any thread.
void planLastNode(NodeDraft &draft);
} // namespace Core

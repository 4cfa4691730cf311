// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/node/nodedraft.h"

// The only node that is left: nobody tells of it, takes its guests or keeps a quorum for it.
namespace Core
{
// It answers and the others are off, or seen by nobody; and the wish is one that makes sense there:
// ShutDownNode, RebootNode, EndMaintenance, JoinCluster.
bool isForLastNode(const Verb &verb, const ClusterSnapshot &snapshot);
// An administrator's: it overrides the interlock of the
// votes. Where no BMC says that another node is off, the person vouches for it by typing
// "absolutely NODE". Pure; any thread.
void planLastNode(NodeDraft &draft);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

// Quorum that an administrator forced by lowering corosync's expected votes.
namespace Core
{
// Whether the node has quorum only because it expects fewer votes than the nodes have. corosync
// raises the expected votes by itself when the other node joins.
bool isQuorumForced(const Machine &node);

// Whether corosync.conf has a QDevice, and corosync-qdevice does not work on the node. Forcing
// quorum stops that service, and it stays stopped when the other node joins.
bool isQdeviceStopped(const Machine &node);

std::optional<Problem> forcedQuorumProblem(const ClusterSnapshot &snapshot);
// The return of the peer ends a forced quorum, but leaves the QDevice stopped and without votes.
void offerVotesAfterForcedQuorum(Problems &problems, const ClusterSnapshot &snapshot);
} // namespace Core

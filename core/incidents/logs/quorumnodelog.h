// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clusterconfig.h"
#include "core/model/facts/logevent.h"

// corosync logs a quorum node like any member, so its loss would pass for that of the peer.
namespace Core
{
// Ignores the lines that concern only the quorum node, and does not count it in a list of members.
void reduceMembershipToPair(LogEvents &events, const ConfiguredNode &quorumNode);
// Adds the losses and returns of its vote.
void addQuorumNodeVotes(LogEvents &events, const ConfiguredNode &quorumNode);
} // namespace Core

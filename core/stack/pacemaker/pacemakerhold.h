// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/model/facts/nodehold.h"

// The commands that hold and release a node; see nodehold.h.
namespace Core
{
// Returns nullopt if the cluster has no resource to keep off the node.
std::optional<Command> holdCommand(const NodeName &node, NodeHold hold,
                                   const PacemakerStatus &status);
Command releaseHoldCommand(NodeHold hold);
} // namespace Core

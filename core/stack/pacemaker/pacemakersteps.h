// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

// Helpers shared by Pacemaker's node and resource planners.
namespace Core
{
// A node to run Pacemaker commands on, other than `excluded`, the command's subject. Empty if there
// is none.
NodeName pacemakerCommandNode(const ClusterSnapshot &snapshot, const NodeName &excluded = {});
// Pacemaker's entry for the node; nullopt if no status is available or the node is not listed.
std::optional<PacemakerNode> pacemakerEntryOf(const NodeName &node,
                                              const ClusterSnapshot &snapshot);
void blockWithoutPacemaker(ActionPlan &plan);
Step pacemakerStep(const NodeName &on, Message title, const CopyEffects &copies,
                   const QString &program, const QStringList &args, Condition condition,
                   std::chrono::seconds timeout);
// Time limit for moving a node's resources.
inline constexpr std::chrono::seconds pacemakerTimeout{600};

Command standbyCommand(const NodeName &node);
Command joinCommand(); // starts corosync, Pacemaker and, if one is configured, the QDevice daemon
// By displayName(), without fence devices.
QStringList resourcesOn(const NodeName &node, const PacemakerStatus &status);
} // namespace Core

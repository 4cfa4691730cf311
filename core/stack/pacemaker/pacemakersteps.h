// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

// What the planners of Pacemaker's nodes and of its resources share.
namespace Core
{
// Pacemaker takes orders on any of its nodes; not on the one that the order is about. Empty: none.
NodeName pacemakerNode(const ClusterSnapshot &snapshot, const NodeName &but = {});
// What Pacemaker says of it; none: nobody tells, or it is unknown there.
std::optional<PacemakerNode> nodeTold(const NodeName &node, const ClusterSnapshot &snapshot);
void blockWithoutPacemaker(ActionPlan &plan); // a blocker
Step pacemakerStep(const NodeName &on, Message title, const QString &program,
                   const QStringList &words, Condition condition, std::chrono::seconds takes);
inline constexpr std::chrono::seconds pacemakerTakes{600}; // to stop and start what a node runs

Command standbyCommand(const NodeName &node);
// By displayName(), without fence devices.
QStringList resourcesOn(const NodeName &node, const PacemakerStatus &status);
} // namespace Core

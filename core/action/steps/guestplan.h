// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/model/health/health.h"

// Helpers shared by the plans for guests and HA services.
namespace Core
{
QString guestName(const GuestView &guest); // "100", or "100 web"
QString namesOf(const QList<GuestView> &guests);
// The guests, HA or not, that have a process on the node. Requires reports from both nodes.
QList<GuestView> guestsOn(const NodeName &node, const ClusterSnapshot &snapshot);
// The node is reachable, and itself reports that it is a member and has quorum.
bool isQuorateMemberNode(const NodeName &node, const ClusterSnapshot &snapshot);
// The nodes that are unreachable and that their BMC reports as off, so nothing runs there.
QList<NodeName> confirmedOffNodes(const ClusterSnapshot &snapshot);
// Whether the cluster reports the node's HA manager as running, or nullopt if unknown.
std::optional<bool> hasHaManager(const NodeName &node, const ClusterSnapshot &snapshot);
// The message for an HA manager that is not reported as running.
Message managerNotRunningText(const NodeName &node, const ClusterSnapshot &snapshot);
// A condition on the HA manager's status. Its error says that the change is not reported yet.
Condition haStatusCondition(const std::function<bool(const ClusterSnapshot &)> &holdsIn);
// Adds a check result about several guests. In the translatable text, %1 is the node and %2 their
// names.
void addGuestFinding(ActionPlan &plan, Severity severity, const char *id, const char *text,
                     const QList<GuestView> &guests, const NodeName &node, const char *rule,
                     const QList<EvidenceRef> &evidence = {});

// Adds a blocker unless the node is a healthy member, or while any node is being fenced.
void checkNode(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
// Adds a blocker unless the nodes currently report `expectedCount` processes of the guest. A node
// that is proven off counts as running none.
void checkProcesses(ActionPlan &plan, const GuestView &guest, int expectedCount,
                    const ClusterSnapshot &snapshot);

// The guest's process runs on exactly these nodes, as reported by every node that is powered on.
Condition guestRunsOnCondition(int vmid, const QList<NodeName> &nodes);
// Proxmox VE has the guest's configuration in the folder of that node.
Condition guestAssignedCondition(int vmid, const NodeName &node);
// The HA manager reports the service in `state`, and on `node` unless that is empty.
Condition serviceStateCondition(int vmid, ServiceState state, const NodeName &owner);
// Like serviceStateCondition(), and the guest's process runs on `node`, or nowhere if that is
// empty.
Condition serviceRunsOnCondition(int vmid, ServiceState state, const NodeName &on);
// The HA manager reports the service as frozen, or as no longer frozen.
Condition serviceFrozenCondition(int vmid, bool frozen);
// Like awaitCondition(), but waits at most `time`: the effect of a successful command appears
// quickly or not at all.
Expected<void> awaitConditionWithin(Shell &shell, const Condition &condition,
                                    std::chrono::seconds time);
} // namespace Core

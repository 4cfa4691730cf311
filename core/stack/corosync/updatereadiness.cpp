// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/updatereadiness.h"

#include "core/action/steps/guestplan.h"
#include "core/action/steps/preflight.h"
#include "core/model/health/fitproblems.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/replicationverdict.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
Expected<void> checkVerdictOk(const Message &name, const Verdict &verdict)
{
    if (verdict.state == VerdictState::Ok)
        return {};
    const Message text = Message::tr("%1: %2", {MessageList{name}, MessageList{verdict.headline}});
    if (verdict.reason.isEmpty())
        return conditionNotMetError(text);
    return conditionNotMetError(
        Message::tr("%1 (%2)", {MessageList{text}, MessageList{verdict.reason}}));
}

Expected<void> checkQuorumAlone(const ClusterSnapshot &snapshot)
{
    ActionPlan checks;
    for (const NodeName &node : nodesOf(snapshot))
        checkVotes(checks, node, snapshot);
    return checks.blocked() ? conditionNotMetError(checks.findings.first().text) : Expected<void>();
}

Message nodeUpdateState(const UpdateStack &stack, const NodeName &node,
                        const ClusterSnapshot &snapshot)
{
    if (const Expected<void> inService = checkInService(stack, node, snapshot); !inService)
        return inService.error().what;
    const QList<GuestView> guests = guestsOn(node, snapshot);
    if (guests.isEmpty())
        return Message::tr("%1 is in service and runs nothing", {node.text()});
    return Message::tr("%1 is in service and runs %2", {node.text(), namesOf(guests)});
}
} // namespace

Expected<void> checkDataInSync(const ClusterSnapshot &snapshot)
{
    for (const ReplicationView &view : replicationOf(snapshot)) {
        if (view.state != VerdictState::Ok || view.sync)
            return conditionNotMetError(
                Message::tr("%1: %2", {view.name.text(), MessageList{view.summary}}));
    }
    return checkReplicationIsCurrent(snapshot);
}

ClusterSnapshot withGuestsShutDown(ClusterSnapshot snapshot, const QList<int> &guests)
{
    for (Machine &node : snapshot.machines) {
        if (node.running.value)
            node.running.value->ids.removeIf([&guests](int id) { return guests.contains(id); });
        if (!node.ha.value || !node.pveHa.value)
            continue;
        for (PveHaService &service : node.pveHa.value->services) {
            const HaService *listed
                = firstWith(node.ha.value->services, &HaService::name, service.name);
            if (listed && guests.contains(listed->guest))
                service.state = PveServiceState::Stopped;
        }
        node.ha.value = haStatusOf(*node.pveHa.value);
    }
    return snapshot;
}

Expected<void> checkRedundant(const UpdateStack &stack, const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    for (const NodeName &node : nodes) {
        if (const Expected<void> inService = checkInService(stack, node, snapshot); !inService)
            return inService;
    }
    if (const Expected<void> inSync = checkDataInSync(snapshot); !inSync)
        return inSync;
    const QList<int> staying = stack.immovableGuests(snapshot).keys();
    const auto movesUnderHa = [&staying](const GuestView &guest) {
        return guest.highlyAvailable && !staying.contains(guest.id);
    };
    // Failover is never ready without a guest under HA, but each node must keep quorum alone.
    if (!nodes.isEmpty() && std::ranges::none_of(guestsOf(snapshot), movesUnderHa))
        return checkQuorumAlone(snapshot);
    // The update moves each guest before it changes the node, and stops if a move fails.
    return checkVerdictOk(Message::tr("Failover"),
                          failoverWithoutUncheckedSettings(withGuestsShutDown(snapshot, staying)));
}

Expected<void> checkNoReplicationRunning(const ClusterSnapshot &snapshot)
{
    for (const NodeFact<PveReplicationRuns> &source :
         reportsOfFact(snapshot, &Machine::pveReplicationRuns)) {
        if (const PveReplicationRun *job
            = firstWith(source.reported, &PveReplicationRun::running, true))
            return conditionNotMetError(Message::tr("The replication of guest %1 is in progress",
                                                    {QString::number(job->guest)}));
    }
    return {};
}

Expected<void> checkInService(const UpdateStack &stack, const NodeName &node,
                              const ClusterSnapshot &snapshot)
{
    if (!isMachineReachable(machineOf(snapshot, node)))
        return conditionNotMetError(Message::tr("%1 is unreachable", {node.text()}));
    if (!isQuorateMemberNode(node, snapshot))
        return conditionNotMetError(
            Message::tr("%1 is not a member of a quorate cluster", {node.text()}));
    if (kindOf(snapshot).isInMaintenance(node, snapshot))
        return conditionNotMetError(Message::tr("%1 is in standby or maintenance", {node.text()}));
    if (!stack.runsManager(node, snapshot))
        return conditionNotMetError(Message::tr("%1 is not active on %2",
                                                {kindOf(snapshot).words().haManager, node.text()}));
    return {};
}

Expected<void> checkDrained(const UpdateStack &stack, const NodeName &node,
                            const ClusterSnapshot &snapshot)
{
    if (!isMachineReachable(machineOf(snapshot, node)))
        return conditionNotMetError(Message::tr("%1 is unreachable", {node.text()}));
    if (const QList<GuestView> guests = guestsOn(node, snapshot); !guests.isEmpty())
        return conditionNotMetError(
            Message::tr("still running on %1: %2", {node.text(), namesOf(guests)}));
    return stack.checkVacated(node, snapshot).and_then([&] {
        return checkInService(stack, peerOf(snapshot, node), snapshot);
    });
}

Message updateStateText(const UpdateStack &stack, const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    if (nodes.size() != 2)
        return Message::tr("unknown");
    return Message::tr("%1; %2",
                       {MessageList{nodeUpdateState(stack, nodes[0], snapshot)},
                        MessageList{nodeUpdateState(stack, nodes[1], snapshot)}});
}
} // namespace Core

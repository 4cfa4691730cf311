// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvesteps.h"

#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/model/health/replicationjob.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/pve/haservices.h"

#include <algorithm>

namespace Core
{
NodeName haManagerNode(const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        const PveHaStatus *ha = freshFact(snapshot, node, &Machine::pveHa);
        if (isQuorateMemberNode(node, snapshot) && ha && !ha->old)
            return node;
    }
    return {};
}

void blockWithoutHaManager(ActionPlan &plan)
{
    block(plan, "service.manager",
          Message::tr("The HA manager is not active. It needs quorum and a running pve-ha-crm"),
          "rule 1");
}

bool checkArmed(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    const bool isDisarmed = status && (status->disarmed || status->disarming);
    if (isDisarmed)
        blockWhileDisarmed(plan);
    return isDisarmed;
}

bool checkLrm(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Message fault = lrmFaultOf(node, snapshot);
    if (!fault.isEmpty())
        block(plan, "service.lrm",
              Message::tr("The HA manager would ignore the command: %1", {MessageList{fault}}),
              "rule 19", {machineOf(snapshot, node).pveHa.evidence});
    return !fault.isEmpty();
}

bool checkHaTarget(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const std::optional<PveHaNode> state = haNodeOf(node, snapshot);
    if (!state || (state->state == PveNodeState::Online && !state->maintenanceRequested))
        return checkLrm(plan, node, snapshot);
    block(plan, "service.target",
          isInHaMaintenance(node, snapshot)
              ? Message::tr("%1 is in maintenance and cannot start guests", {node.text()})
              : Message::tr("the HA manager does not consider %1 online", {node.text()}),
          "rule 19");
    return true;
}

QList<GuestView> guestsOfServices(const QList<ServiceName> &services,
                                  const ClusterSnapshot &snapshot)
{
    QList<GuestView> guests = guestsOf(snapshot);
    guests.removeIf([&services](const GuestView &guest) {
        return !guest.service || !services.contains(guest.service->name);
    });
    return guests;
}

QList<HaServiceGoal> planHaMoves(ActionPlan &plan, const QList<ServiceName> &services,
                                 const NodeName &target, const ClusterSnapshot &snapshot,
                                 MoveMode modeOfVms)
{
    if (services.isEmpty())
        return {};
    const auto modeOf = [modeOfVms](const ServiceName &service) {
        return isContainerService(service) ? MoveMode::Restart : modeOfVms;
    };
    QList<HaServiceGoal> goals;
    for (const ServiceName &service : services)
        goals << HaServiceGoal{
            .service = service, .node = target, .staysUp = modeOf(service) == MoveMode::Live};
    const QList<GuestView> guests = guestsOfServices(services, snapshot);
    for (const GuestView &guest : guests) {
        const MoveMode mode = modeOf(guest.service->name);
        (mode == MoveMode::Live ? expectMigration : expectRestart)(plan, {guest}, target);
        checkGuestCanMove(plan, guest, target, mode, snapshot);
    }
    warnIfMemoryIsShort(plan, guests, target, modeOfVms, snapshot);
    checkIncomingGuestData(plan, guests, target, plan.touches.value(0, target).text(), snapshot);
    return goals;
}

bool noteReplicatedDisks(ActionPlan &plan, const GuestView &guest, const NodeName &target,
                         const ClusterSnapshot &snapshot)
{
    const LocalDisks disks = localDisksOf(guest.id, target, snapshot);
    if (disks.replicated.isEmpty() || !disks.unreplicated.isEmpty())
        return false;
    note(plan, "migrate.replicated",
         Message::tr("%2 has a replica of the disks of %1, so only the changes are sent",
                     {guestName(guest), target.text()}),
         "P29");
    return true;
}
} // namespace Core

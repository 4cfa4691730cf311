// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/guestplan.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/lostnode.h"
#include "core/model/facts/powerproof.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{

bool isMember(const Machine &machine)
{
    const Members *members = freshFact(machine, machine.members);
    return members && std::ranges::any_of(*members, [&](const Member &member) {
               return member.name == machine.name && member.state == MemberState::Member;
           });
}

// With two_node, an unreachable node keeps quorum, so its HA manager may have started any HA guest.
bool isLocationKnown(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const bool bothNodesMayRunGuest
        = guest.highlyAvailable && snapshot.configuration && snapshot.configuration->twoNode;
    return std::ranges::all_of(snapshot.machines, [&](const Machine &machine) {
        return machine.kind != MachineKind::Node || freshFact(machine, machine.running)
            || isConfirmedOff(machine, snapshot)
            || (!bothNodesMayRunGuest && belongsToSurvivor(guest, machine, snapshot));
    });
}

void checkFencing(ActionPlan &plan, const Machine &machine)
{
    const FenceDomain *domain = freshFact(machine, machine.fenceDomain);
    if (domain && (domain->victimCount > 0 || domain->victimNow != 0))
        block(plan, "fencing.now",
              Message::tr("%1 is waiting for a node to be fenced", {machine.name.text()}), "rule 7",
              {machine.fenceDomain.evidence});
}
} // namespace

void addGuestFinding(ActionPlan &plan, Severity severity, const char *id, const char *text,
                     const QList<GuestView> &guests, const NodeName &node, const char *rule,
                     const QList<EvidenceRef> &evidence)
{
    addFinding(plan, severity, id,
               message(text, {node.text(), namesOf(guests)}, int(guests.size())), rule, evidence);
}

QList<NodeName> confirmedOffNodes(const ClusterSnapshot &snapshot)
{
    QList<NodeName> off = nodesOf(snapshot);
    off.removeIf([&](const NodeName &node) {
        return !isConfirmedOff(snapshot.machines.value(node), snapshot);
    });
    return off;
}

QList<GuestView> guestsOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    QList<GuestView> guests = guestsOf(snapshot);
    guests.removeIf([&](const GuestView &guest) { return !guest.hosts.contains(node); });
    return guests;
}

QString guestName(const GuestView &guest)
{
    return longGuestName(guest.id, guest.name);
}

QString namesOf(const QList<GuestView> &guests)
{
    return listOf(guests, guestName);
}

bool isQuorateMemberNode(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine machine = snapshot.machines.value(node);
    const QuorumState *quorum = freshFact(machine, machine.quorum);
    return machine.kind == MachineKind::Node && quorum && quorum->quorate && isMember(machine);
}

std::optional<bool> hasHaManager(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    if (!ha || !ha->managerResponds)
        return std::nullopt;
    for (const ClustatNode &entry : ha->nodes) {
        if (entry.name == node)
            return entry.haManager;
    }
    return std::nullopt;
}

Message managerNotRunningText(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return Message::tr("%1 is not reported as running on %2",
                       {kindOf(snapshot).words().haManager, node.text()});
}

Condition haStatusCondition(const std::function<bool(const ClusterSnapshot &)> &holdsIn)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        if (holdsIn(now))
            return {};
        return conditionNotMetError(
            Message::tr("%1 does not report the change yet", {kindOf(now).words().haManager}));
    };
}

void checkNode(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine machine = snapshot.machines.value(node);
    if (isQuorateMemberNode(node, snapshot))
        return checkFencing(plan, machine);
    const std::optional<Error> &undeterminedError = machine.quorum.error;
    const bool quorumReported = isMachineReachable(machine)
        && (!undeterminedError || undeterminedError->kind == ErrorKind::CommandFailed);
    block(plan, "node.unsound",
          quorumReported ? Message::tr("%1 is not a member of a quorate cluster", {node.text()})
                         : Message::tr("%1 is unreachable, so its state is unknown", {node.text()}),
          "rule 1", {machine.quorum.evidence});
}

void checkProcesses(ActionPlan &plan, const GuestView &guest, int expectedCount,
                    const ClusterSnapshot &snapshot)
{
    const bool isKnown = isLocationKnown(guest, snapshot);
    if (!isKnown && (expectedCount == 0 || guest.hosts.isEmpty()))
        return block(plan, "guest.unknown",
                     Message::tr("The location of %1 is unknown: not all nodes report their guests",
                                 {guestName(guest)}),
                     "rule 19", guest.evidence);
    if (guest.hosts.size() > 1)
        return block(plan, "guest.twice",
                     Message::tr("%1 is running on several nodes: %2",
                                 {guestName(guest), listOf(guest.hosts, &NodeName::text)}),
                     "rule 19", guest.evidence);
    if (!isKnown)
        warn(plan, "guest.unseen",
             Message::tr(
                 "Not all nodes report their guests, so the result for %1 cannot be confirmed",
                 {guestName(guest)}),
             "rule 19", guest.evidence);
    if (expectedCount && guest.hosts.isEmpty())
        block(plan, "guest.stopped", Message::tr("%1 is not running", {guestName(guest)}), "",
              guest.evidence);
    else if (guest.hosts.size() != expectedCount)
        block(plan, "guest.runs",
              Message::tr("%1 is already running on %2",
                          {guestName(guest), listOf(guest.hosts, &NodeName::text)}),
              "", guest.evidence);
}

Condition guestRunsOnCondition(int vmid, const QList<NodeName> &nodes)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const std::optional<GuestView> guest = guestWithId(vmid, now);
        const QString name = shortGuestName(vmid, guest ? guest->name : VmName());
        if (!guest || !isLocationKnown(*guest, now))
            return conditionNotMetError(Message::tr("the location of guest %1 is unknown", {name}));
        if (guest->hosts == nodes)
            return {};
        if (guest->hosts.isEmpty())
            return conditionNotMetError(Message::tr("guest %1 is not running on any node", {name}));
        return conditionNotMetError(Message::tr("guest %1 is running on %2",
                                                {name, listOf(guest->hosts, &NodeName::text)}));
    };
}

Condition guestAssignedCondition(int vmid, const NodeName &node)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const VmPlacements *placements = freshFact(now, node, &Machine::placements);
        const VmPlacement *placement
            = placements ? firstWith(*placements, &VmPlacement::id, vmid) : nullptr;
        const QString name = QString::number(vmid);
        if (!placement)
            return conditionNotMetError(Message::tr("the location of guest %1 is unknown", {name}));
        if (placement->node == node)
            return {};
        return conditionNotMetError(
            Message::tr("the configuration of guest %1 is on %2", {name, placement->node.text()}));
    };
}

Condition serviceStateCondition(int vmid, ServiceState state, const NodeName &owner)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const std::optional<GuestView> guest = guestWithId(vmid, now);
        if (!guest || !guest->service)
            return conditionNotMetError(
                Message::tr("the state of %1 is unknown",
                            {guest ? guestName(*guest) : kindOf(now).serviceName(vmid)}));
        const HaService &service = *guest->service;
        if (service.state == state && (owner.isEmpty() || service.owner == owner))
            return {};
        return conditionNotMetError(
            Message::tr("%1 is %2 on %3",
                        {service.name.text(), word(service),
                         service.owner ? service.owner->text() : QStringLiteral("-")}));
    };
}

Condition serviceRunsOnCondition(int vmid, ServiceState state, const NodeName &on)
{
    return both(serviceStateCondition(vmid, state, on),
                guestRunsOnCondition(vmid, on.isEmpty() ? QList<NodeName>() : QList<NodeName>{on}));
}

Condition serviceFrozenCondition(int vmid, bool frozen)
{
    return haStatusCondition([=](const ClusterSnapshot &now) {
        const std::optional<GuestView> guest = guestWithId(vmid, now);
        return guest && guest->service && guest->service->frozen == frozen;
    });
}

Expected<void> awaitConditionWithin(Shell &shell, const Condition &condition,
                                    std::chrono::seconds time)
{
    using namespace std::chrono_literals;
    const auto end = shell.clock().elapsed() + time;
    for (;;) {
        const Expected<void> seen = condition(*shell.freshSnapshot());
        if (seen || shell.clock().elapsed() > end || !shell.sleepFor(300ms))
            return seen;
    }
}
} // namespace Core

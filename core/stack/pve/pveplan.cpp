// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pveplan.h"

#include "core/action/drbd/drbdplan.h"
#include "core/action/guest/guestdraft.h"
#include "core/action/guest/guestverbs.h"
#include "core/action/guest/migrateplan.h"
#include "core/action/node/nodedraft.h"
#include "core/action/node/overrideplan.h"
#include "core/action/steps/outageestimate.h"
#include "core/stack/corosync/corosyncnode.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/pve/containermove.h"
#include "core/stack/pve/preflightstep.h"
#include "core/stack/pve/pveguests.h"
#include "core/stack/pve/pvestack.h"
#include "core/stack/pve/pvesteps.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto emptyingTakes = 3600s; // the memory of its guests goes through the network

// A virtual machine while it runs; a container is never moved so.
ActionPlan planMove(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> guest = guestNumber(verb.vmid, snapshot);
    if (guest && (guest->service || guest->highlyAvailable))
        return planManaged(verb, snapshot);
    if (isContainer(verb.vmid, snapshot))
        return planContainerMove(verb, snapshot);
    ActionPlan plan = planMigrate(verb, snapshot);
    if (plan.steps.empty() || !guest)
        return plan;
    const Move move{verb.vmid, guestName(*guest), plan.touches.constFirst(),
                    plan.touches.constLast()};
    plan.steps.insert(plan.steps.begin() + 1, preflightStep(move, false)); // the nodes come first
    return plan;
}

// ---- the whole manager

ActionPlan planHaSwitched(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool arms = verb.kind == VerbKind::ArmHa;
    const NodeName by = haManagerNode(snapshot);
    ActionPlan plan = planArmed(
        verb, snapshot,
        QT_TRANSLATE_NOOP("Core",
                          "No node resets itself then, and no guest is started elsewhere, until HA "
                          "is armed again. Proxmox VE before pve-ha-manager 5.1.3 refuses it"));
    if (by.isEmpty())
        tellNoHaManager(plan);
    if (plan.blocked())
        return plan;
    plan.steps.push_back(
        haManagerStep(by,
                      arms ? Message::tr("Let the HA manager watch over the cluster again")
                           : Message::tr("Let the HA manager stand still"),
                      arms ? QStringList{QStringLiteral("crm-command"), QStringLiteral("arm-ha")}
                           : QStringList{QStringLiteral("crm-command"), QStringLiteral("disarm-ha"),
                                         QStringLiteral("freeze")},
                      seesArmed(arms), 180s));
    return plan;
}

// ---- nodes

// Those under HA, or the others.
QString namesOn(const NodeName &node, bool managed, const ClusterSnapshot &snapshot)
{
    QList<GuestView> guests = guestsOn(node, snapshot);
    guests.removeIf([=](const GuestView &guest) { return guest.service.has_value() != managed; });
    return namesOf(guests);
}

Condition seesMaintenance(const NodeName &node, bool wanted)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const std::optional<PveHaNode> told = haNodeOf(node, now);
        if (!told)
            return unseen(Message::tr("not known: the state of %1", {node.text()}));
        const QString left = wanted ? namesOn(node, true, now) : QString();
        if ((told->state == PveNodeState::Maintenance) == wanted && left.isEmpty())
            return {};
        return unseen(left.isEmpty() ? Message::tr("%1 is %2", {node.text(), word(told->state)})
                                     : Message::tr("still running on %1: %2", {node.text(), left}));
    };
}

void warnOfMaintenance(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const NodeName peer = peerOf(snapshot, node);
    const QString moving = namesOn(node, true, snapshot);
    const QString staying = namesOn(node, false, snapshot);
    if (!moving.isEmpty())
        note(
            plan, "node.moves",
            Message::tr("These guests move to %1, and back afterwards: %2", {peer.text(), moving}));
    if (!staying.isEmpty())
        warn(plan, "node.stays",
             Message::tr("Not under HA, so they stay on %1: %2", {node.text(), staying}));
    warn(plan, "node.alone",
         Message::tr("Until it ends, %1 must not fail: nothing starts on %2",
                     {peer.text(), node.text()}),
         "rule 20");
    checkNode(plan, peer, snapshot);
    QList<GuestView> managed = guestsOn(node, snapshot);
    managed.removeIf([](const GuestView &guest) { return !guest.service; });
    checkArrival(plan, managed, peer, node.text(), snapshot);
}

ActionPlan planPveNode(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool begins = verb.kind == VerbKind::Maintenance;
    ActionPlan plan = nodePlan(verb, snapshot,
                               begins ? QT_TRANSLATE_NOOP("Core", "Put %1 into maintenance")
                                      : QT_TRANSLATE_NOOP("Core", "End the maintenance of %1"));
    plan.confirmation = {ConfirmationKind::OneClick, {}, false};
    if (plan.blocked())
        return plan;
    begins ? feelMove(plan) : feelNothing(plan);
    const std::optional<PveHaNode> told = haNodeOf(verb.node, snapshot);
    const bool isThere = pveStack().isInMaintenance(verb.node, snapshot);
    if (!told)
        block(plan, "node.untold",
              Message::tr("The HA manager does not tell of %1: it knows a node from the first "
                          "guest under HA on",
                          {verb.node.text()}));
    else if (isThere == begins)
        block(plan, "node.maintenance",
              begins ? Message::tr("%1 is in maintenance already", {verb.node.text()})
                     : Message::tr("%1 is not in maintenance", {verb.node.text()}));
    else if (begins)
        warnOfMaintenance(plan, verb.node, snapshot);
    const NodeName by = haManagerNode(snapshot);
    if (by.isEmpty())
        tellNoHaManager(plan);
    if (plan.blocked())
        return plan;
    plan.steps.push_back(haManagerStep(
        by,
        begins ? Message::tr("Let the HA manager empty %1", {verb.node.text()})
               : Message::tr("Let the HA manager use %1 again", {verb.node.text()}),
        {QStringLiteral("crm-command"), QStringLiteral("node-maintenance"),
         begins ? QStringLiteral("enable") : QStringLiteral("disable"), verb.node.text()},
        seesMaintenance(verb.node, begins), emptyingTakes));
    return plan;
}
} // namespace

PlanOfVerb planOnPve(VerbKind kind)
{
    using enum VerbKind;
    static const QList<VerbPlans> plans{
        {planPveNode, {Maintenance, EndMaintenance}},
        {planLowerVotes, {LowerVotes}},
        {planMembership, {ManageGuest, ReleaseGuest}},
        {planHaSwitched, {DisarmHa, ArmHa}},
        {planMove, {Migrate}},
        {planGuest, verbsOfGuest()},
        {planManaged, verbsOfManaged()},
    };
    if (hasForCorosyncNode(kind))
        return planCorosyncNode;
    return hasForDrbd(kind) ? planDrbd : planOf(kind, plans);
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/overrideplan.h"

#include "core/action/node/nodedraft.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/poweroffcheck.h"
#include "core/model/facts/guests.h"
#include "core/model/facts/membership.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
namespace
{
constexpr const char *votesRule = "rule 5";

// The nodes whose last reading was "on", and which will not poll again until the fencing ends.
QList<NodeName> nodesWithStalePowerReading(const NodeName &node, const ClusterSnapshot &snapshot)
{
    if (!isFencingPending(snapshot))
        return {};
    QList<NodeName> readers = nodesOf(snapshot);
    readers.removeIf([&](const NodeName &reader) {
        const Observed<BmcState> view = machineOf(snapshot, node).bmc.value(reader);
        return !view.value || view.error || view.value->power != PowerState::On
            || !isObserverReachable(reader, snapshot);
    });
    return readers;
}
} // namespace

void checkNodeIsDead(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot,
                     const char *rule)
{
    const QList<Argument> name{node.text()};
    if (isMachineReachable(snapshot.machines.value(node)))
        block(plan, "dead.answers", Message::tr("%1 is still running and responding", name), rule);
    switch (powerProof(node, snapshot)) {
    case PowerProof::On:
        return block(plan, "dead.on",
                     Message::tr("The BMC reports that %1 is powered on. Two nodes writing to the "
                                 "same disks would corrupt the data",
                                 name),
                     rule);
    case PowerProof::Off:
        return note(plan, "dead.off", Message::tr("The BMC reports that %1 is powered off", name),
                    rule);
    case PowerProof::NotReported:
        plan.confirmation.expected = QStringLiteral("absolutely ") + node.text();
        return addFinding(plan, Severity::Error, "dead.attested",
                          Message::tr("The power state of %1 is unknown. Continue only if you have "
                                      "verified that it is powered off or unplugged. If it is "
                                      "still running, both nodes will write to the same disks",
                                      name),
                          rule);
    }
}

void requireOverrideConfirmation(ActionPlan &plan, VerbKind kind)
{
    plan.needs = UserRole::Administrator;
    plan.verb->kind = kind;
    plan.changes.recovers = true;
}

void listGuestsToRecover(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    PlanTable table{
        .id = QStringLiteral("recovered"),
        .title
        = Message::tr("HA will then try to start these on %1", {peerOf(snapshot, node).text()}),
        .columns = {usesResourceTerms(snapshot) ? Message::tr("Resources") : Message::tr("Guests")},
        .rows = {}};
    for (const GuestView &guest : guestsOf(snapshot)) {
        if (guest.service && guest.service->owner == node && !guest.service->frozen
            && guest.service->state != ServiceState::Failed && shouldRun(guest))
            table.rows << QList<Message>{message("%1", {longGuestName(guest.id, guest.name)})};
    }
    if (!table.rows.isEmpty())
        plan.tables << table;
}

void requireNodeIsDead(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot,
                       const char *rule)
{
    const QList<NodeName> readers = nodesWithStalePowerReading(node, snapshot);
    ClusterSnapshot current = snapshot;
    for (const NodeName &reader : readers)
        current.machines[node].bmc.remove(reader);
    checkNodeIsDead(plan, node, current, rule);
    if (plan.blocked())
        return;
    for (const NodeName &reader : readers) {
        warn(plan, "dead.recheck",
             Message::tr("%1 was powered on when %2 last queried its BMC. The action repeats that "
                         "query first, and aborts if %1 is still on",
                         {node.text(), reader.text()}),
             rule);
        plan.steps.push_back(recheckPowerStep({node, reader}));
    }
    if (powerProof(node, current) == PowerProof::Off)
        plan.steps.push_back(verifyPoweredOffStep(bmcRouteTo(node, current)));
}

// ---- quorum for a single node

namespace
{
void checkLacksQuorum(ActionPlan &plan, const Machine &machine, const ClusterSnapshot &snapshot)
{
    if (!freshFact(machine, machine.quorum))
        return block(
            plan, "votes.cman",
            Message::tr("%2 is not responding on %1, so the expected votes cannot be lowered",
                        {machine.name.text(), kindOf(snapshot).words().membership}),
            votesRule);
    if (machine.quorum.value->quorate)
        block(plan, "votes.quorate", Message::tr("%1 already has quorum", {machine.name.text()}),
              votesRule);
}
} // namespace

ActionPlan planLowerVotes(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = nodePlan(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Force quorum on %1"));
    requireOverrideConfirmation(plan, VerbKind::LowerVotes);
    if (plan.blocked())
        return plan;
    checkLacksQuorum(plan, snapshot.machines.value(verb.node), snapshot);
    reportRecovery(plan, verb.node, snapshot);
    for (const Machine &machine : snapshot.machines) {
        if (machine.kind != MachineKind::Node || machine.name == verb.node)
            continue;
        requireNodeIsDead(plan, machine.name, snapshot, votesRule);
        checkReplicasBeforeNodeLoss(plan, machine.name, snapshot, Severity::Error);
    }
    plan.steps.push_back(
        lowerVotesStep(verb.node, !snapshot.machines.value(verb.node).pacemaker.value));
    if (plan.blocked())
        plan.steps.clear();
    return plan;
}
} // namespace Core

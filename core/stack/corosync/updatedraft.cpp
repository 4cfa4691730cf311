// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/updatedraft.h"

#include "core/action/steps/guestplan.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/corosync/packagechecks.h"
#include "core/stack/corosync/updatemoves.h"
#include "core/stack/corosync/updateoutage.h"
#include "core/stack/corosync/updatereadiness.h"
#include "core/stack/corosync/upgradenode.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
bool isFullUpdate(const UpdateDraft &draft)
{
    return draft.turns.size() == 2
        && !kindOf(draft.snapshot).isInMaintenance(draft.turns.first().node, draft.snapshot)
        && draft.turns.first().from == UpdatePhase::Upgrading;
}

void warnOfLoadBalancer(UpdateDraft &draft)
{
    const QList<GuestView> guests = draft.stack->balancedGuests(draft.snapshot);
    if (guests.isEmpty())
        return;
    warn(draft.plan, "update.rebalanced",
         Message::tr("HA's load balancer decides where these guests end up, and may move them more "
                     "often than predicted: %1",
                     {namesOf(guests)}));
    for (const GuestView &guest : guests) {
        if (draft.plan.changes.guests.contains(guest.id))
            draft.plan.changes.guests[guest.id].to = {};
    }
}

ActionPlan withUpdateSteps(UpdateDraft draft)
{
    ActionPlan &plan = draft.plan;
    if (plan.blocked())
        return plan;
    predictUpdateOutage(plan, *draft.stack, draft.record, draft.turns, draft.snapshot);
    warnOfLoadBalancer(draft);
    for (const UpdateTurn &turn : std::as_const(draft.turns)) {
        const bool reboots = turn.from == UpdatePhase::Upgrading
            && (turn.survey.needsReboot() || installsKernel(turn.survey));
        if (reboots && draft.stack->runsBackup(turn.node, draft.snapshot))
            note(plan, "update.busy",
                 Message::tr("A backup is running on %1. The reboot waits for up to %2",
                             {turn.node.text(), backupWaitBeforeReboot}));
        if (reboots)
            plan.changes.nodes.insert(turn.node, NodeChange::Joins);
        else if (kindOf(draft.snapshot).isInMaintenance(turn.node, draft.snapshot))
            plan.changes.nodes.insert(turn.node, NodeChange::ServesAgain);
    }
    plan.changes.failoverUnpredicted = true; // the steps wait for failover
    addUpdateSteps(plan, *draft.stack, draft.record, draft.turns, draft.snapshot);
    return plan;
}

// If the HA manager would leave a guest of the first node on the second one, it is balancing the
// load. Moving guests back would only make it move others.
void acceptRebalancing(UpdateDraft &draft, const QMap<int, NodeName> &placement)
{
    QMap<int, UpdatedGuest> &guests = draft.record.guests;
    const bool rebalances = std::ranges::any_of(guests.keys(), [&](int id) {
        return guests.value(id).home == draft.record.first
            && placement.value(id, draft.record.first) != draft.record.first;
    });
    if (!rebalances)
        return;
    warn(draft.plan, "update.rebalanced",
         Message::tr("Some resources will end up on the other node, because they have neither "
                     "stickiness nor a preferred node"));
    for (auto guest = guests.begin(); guest != guests.end(); ++guest)
        guest->home = placement.value(guest.key(), guest->home);
}

ActionPlan withRebalancing(const UpdateDraft &draft)
{
    const std::optional<PlacementSimulation> simulation = draft.stack->rebalancing;
    if (!simulation || draft.plan.blocked() || !isFullUpdate(draft))
        return withUpdateSteps(draft);
    const auto complete = [draft, simulation](const Expected<CommandOutput> &output) {
        UpdateDraft next = draft;
        const std::optional<QMap<int, NodeName>> placement
            = output && output->exitCode == 0 ? simulation->placementIn(output->out) : std::nullopt;
        if (placement)
            acceptRebalancing(next, *placement);
        else
            block(next.plan, "update.simulation",
                  Message::tr("The outage cannot be predicted, because the simulation failed"));
        return withUpdateSteps(next);
    };
    ActionPlan provisional = draft.plan;
    provisional.query = {draft.turns[0].node,
                         simulation->command(draft.turns[0].node, draft.turns[1].node), complete};
    return provisional;
}

void mergeDrainFindings(ActionPlan &plan, const ActionPlan &drain)
{
    // These check results are already covered by the update's own tables and steps.
    static const QStringList covered{u"node.alone"_s, u"node.stays"_s, u"impact.moved"_s,
                                     u"impact.stopped"_s};
    static const QStringList fatal{u"node.pinned"_s, u"impact.unknown"_s};
    for (Finding finding : drain.findings) {
        if (finding.severity == Severity::Error || fatal.contains(finding.id))
            finding.severity = Severity::Blocker;
        const bool isRelevant = finding.severity > Severity::Note || finding.id == u"guest.busy";
        if (isRelevant && !covered.contains(finding.id)
            && !firstWith(plan.findings, &Finding::text, finding.text))
            addFinding(plan, finding);
    }
}

void mergeDrainPlan(UpdateDraft &draft, const NodeName &node, const ActionPlan &drain)
{
    mergeDrainFindings(draft.plan, drain);
    for (auto change = drain.changes.guests.cbegin(); change != drain.changes.guests.cend();
         ++change) {
        const auto guest = draft.record.guests.find(change.key());
        if (guest == draft.record.guests.end())
            continue;
        const std::optional<GuestView> view = guestWithId(change.key(), draft.snapshot);
        if (view && view->hosts.contains(node))
            guest->live = change->kind == GuestChangeKind::Migrates;
        else if (change->kind == GuestChangeKind::Restarts)
            guest->dependent = true;
    }
}

ClusterSnapshot snapshotBeforeDrains(const UpdateDraft &draft)
{
    return withGuestsShutDown(draft.snapshot, draft.stack->immovableGuests(draft.snapshot).keys());
}

// A guest that an interrupted update has shut down stays marked, so that it is started again.
void markStayingGuests(UpdateDraft &draft)
{
    const QMap<int, Message> immovable = draft.stack->immovableGuests(draft.snapshot);
    for (const GuestView &guest : guestsOf(draft.snapshot)) {
        const UpdateTurn *turn = firstWith(draft.turns, &UpdateTurn::node, guest.hosts.value(0));
        if (!turn || turn->from != UpdatePhase::Upgrading)
            continue;
        UpdatedGuest &recorded = draft.record.guests[guest.id];
        recorded.stays = immovable.contains(guest.id);
        if (!recorded.stays)
            continue;
        recorded.home = turn->node;
        draft.plan.confirmation.stopsService = true;
        warn(draft.plan, "update.shutdown",
             Message::tr(
                 "%1 will be shut down while %2 is updated, because it cannot migrate: %3",
                 {guestName(guest), turn->node.text(), MessageList{immovable.value(guest.id)}}));
    }
}

ActionPlan withDrains(const UpdateDraft &draft, const QList<Verb> &verbs);

// `drain` is the plan of the first verb, and may have queries of its own.
ActionPlan withDrain(UpdateDraft draft, const QList<Verb> &verbs, const ActionPlan &drain)
{
    if (!drain.query) {
        mergeDrainPlan(draft, verbs.first().node, drain);
        return withDrains(draft, verbs.mid(1));
    }
    const auto complete = [draft, verbs, query = *drain.query](const auto &output) {
        return withDrain(draft, verbs, query.complete(output));
    };
    draft.plan.query = {drain.query->on, drain.query->command, complete};
    return draft.plan;
}

ActionPlan withDrains(const UpdateDraft &draft, const QList<Verb> &verbs)
{
    if (verbs.isEmpty())
        return withRebalancing(draft);
    const Verb &verb = verbs.first();
    return withDrain(draft, verbs,
                     draft.stack->planOf(verb.kind)(verb, snapshotBeforeDrains(draft)));
}
} // namespace

ActionPlan completeUpdatePlan(UpdateDraft draft)
{
    // A guest counts as restarted until a plan shows that it migrates live.
    for (const GuestView &guest : guestsOf(draft.snapshot)) {
        if (!guest.hosts.isEmpty() && !draft.record.guests.contains(guest.id))
            draft.record.guests.insert(guest.id, {.home = guest.hosts.first()});
    }
    markStayingGuests(draft);
    // A drain cannot be planned while a node is out of service. The record holds the original
    // prediction.
    const bool canDrain = std::ranges::none_of(draft.plan.touches, [&](const NodeName &node) {
        return kindOf(draft.snapshot).isInMaintenance(node, draft.snapshot);
    });
    QList<Verb> verbs;
    for (const UpdateTurn &turn : std::as_const(draft.turns)) {
        if (canDrain && turn.from == UpdatePhase::Upgrading && !draft.plan.blocked())
            verbs << drainVerbs(*draft.stack, turn.node, snapshotBeforeDrains(draft));
    }
    return withDrains(draft, verbs);
}
} // namespace Core

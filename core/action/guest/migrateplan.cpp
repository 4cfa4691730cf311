// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migrateplan.h"

#include "core/action/guest/guestdraft.h"
#include "core/action/guest/migratecheck.h"
#include "core/action/guest/migratedraft.h"
#include "core/action/guest/migrateroom.h"
#include "core/action/guest/migratesteps.h"
#include "core/action/steps/expectations.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
Move makeGuestMove(const GuestView &guest, const NodeName &source, const NodeName &target,
                   const ClusterSnapshot &snapshot)
{
    return {guest.id,
            guestName(guest),
            source,
            target,
            guest.service ? kindOf(snapshot).haTool() : nullptr,
            copiesDisks(guest.id, source, snapshot),
            kindOf(snapshot).movesLocalDisks()}; // both were added after Proxmox VE 3
}

void checkSourceAndTarget(ActionPlan &plan, const NodeName &source, const NodeName &target,
                          const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    if (!nodes.contains(source) || !nodes.contains(target) || source == target)
        return block(plan, "migrate.target", Message::tr("No target node is available"));
    checkNode(plan, source, snapshot);
    checkNode(plan, target, snapshot);
}

// The action cannot be cancelled past the point of no return, but most migrations can be aborted.
void reportAbortability(ActionPlan &plan, const QList<Move> &moves, const ClusterSnapshot &snapshot)
{
    const auto managed = [](const Move &move) { return move.manager != nullptr; };
    const QList<Argument> ends{moves.constFirst().target.text(), moves.constFirst().source.text(),
                               kindOf(snapshot).words().haManager};
    if (!std::ranges::all_of(moves, managed))
        note(plan, "migrate.recall",
             Message::tr(
                 "If you cancel a qm migration before its final pass, the guest keeps running on "
                 "%2. After that point, the migration to %1 can no longer be cancelled",
                 ends),
             "P29");
    if (std::ranges::any_of(moves, managed))
        note(plan, "migrate.nocancel",
             Message::tr("%3 cannot cancel a migration once it has started. The guest moves to %1, "
                         "or stays on %2 if qm aborts",
                         ends),
             "P29");
}

void addSteps(ActionPlan &plan, const QList<Move> &moves, const ClusterSnapshot &snapshot)
{
    if (moves.isEmpty())
        return;
    checkTargetMemory(plan, moves, snapshot);
    noteCapacityCheck(plan, moves, snapshot);
    if (plan.blocked())
        return;
    if (moves.size() > 1)
        note(plan, "migrate.between",
             Message::tr("If you cancel, the remaining guests are not migrated. Guests already "
                         "migrated stay on the target node"));
    reportAbortability(plan, moves, snapshot);
    plan.steps.push_back(capacityCheckStep(moves));
    for (const Move &move : moves)
        plan.steps.push_back(migrationStep(move));
}

ActionPlan planMoveOfOneGuest(const Verb &verb, const ClusterSnapshot &snapshot,
                              const std::function<void(ActionPlan &, const Move &)> &checkMove)
{
    GuestDraft draft = guestDraft(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Migrate %1 to %2"));
    const NodeName source = draft.node();
    const NodeName target = verb.target.isEmpty() ? peerOf(snapshot, source) : verb.target;
    draft.plan.title.args = {draft.name(), target.text()};
    draft.plan.touches = {source, target};
    expectMigration(draft.plan, {draft.guest}, target);
    if (draft.plan.blocked())
        return draft.plan;
    const Move move = makeGuestMove(draft.guest, source, target, snapshot);
    checkSourceAndTarget(draft.plan, source, target, snapshot);
    addMigrationChecks(draft.plan, move, draft.guest, snapshot);
    checkGuestLock(draft.plan, move, snapshot);
    checkMove(draft.plan, move);
    addSteps(draft.plan, {move}, snapshot);
    return draft.plan;
}
} // namespace

ActionPlan planMigrate(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return planMoveOfOneGuest(verb, snapshot, [&snapshot](ActionPlan &plan, const Move &move) {
        checkDevicesAndProcessor(plan, move, snapshot);
    });
}

ActionPlan planCheckedMigration(const Verb &verb, const ClusterSnapshot &snapshot,
                                const MoveCheck &checkMove)
{
    return planMoveOfOneGuest(verb, snapshot, [&checkMove](ActionPlan &plan, const Move &move) {
        if (!plan.blocked())
            checkMove(plan, move.target);
    });
}

ActionPlan planEmptyNode(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const NodeName target = verb.target.isEmpty() ? peerOf(snapshot, verb.node) : verb.target;
    ActionPlan plan
        = planFor(verb, snapshot, Message::tr("Move all guests off %1", {verb.node.text()}));
    expectMigration(plan, guestsOn(verb.node, snapshot), target);
    plan.touches = {verb.node, target};
    checkSourceAndTarget(plan, verb.node, target, snapshot);
    if (!freshFact(snapshot, verb.node, &Machine::running))
        block(plan, "guest.unknown",
              Message::tr("The guests running on %1 are unknown", {verb.node.text()}));
    QList<Move> moves;
    for (const GuestView &guest : guestsOn(verb.node, snapshot)) {
        moves << makeGuestMove(guest, verb.node, target, snapshot);
        addMigrationChecks(plan, moves.constLast(), guest, snapshot);
        checkGuestLock(plan, moves.constLast(), snapshot);
        checkDevicesAndProcessor(plan, moves.constLast(), snapshot);
    }
    if (moves.isEmpty() && !plan.blocked())
        block(plan, "migrate.empty",
              Message::tr("No guests are running on %1", {verb.node.text()}));
    addSteps(plan, moves, snapshot);
    return plan;
}
} // namespace Core

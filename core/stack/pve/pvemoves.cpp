// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvemoves.h"

#include "core/action/guest/migrateplan.h"
#include "core/action/guest/migrateroom.h"
#include "core/action/node/nodedraft.h"
#include "core/action/safety/safestate.h"
#include "core/model/facts/firstof.h"
#include "core/stack/pve/guestlocks.h"
#include "core/stack/pve/moveobstacles.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/offlinemove.h"
#include "core/stack/pve/preflightstep.h"
#include "core/stack/pve/pvedrain.h"
#include "core/stack/pve/pveguests.h"
#include "core/stack/pve/pvesteps.h"

#include <algorithm>

namespace Core
{
namespace
{
ActionPlan planLiveMigration(const Verb &verb, const GuestView &guest,
                             const ClusterSnapshot &snapshot)
{
    ActionPlan plan
        = planCheckedMigration(verb, snapshot, [&](ActionPlan &draft, const NodeName &target) {
              checkGuestCanMove(draft, guest, target, MoveMode::Live, snapshot);
          });
    if (plan.steps.empty())
        return plan;
    const Move move{verb.vmid, guestName(guest), plan.touches.constFirst(),
                    plan.touches.constLast()};
    for (Step &step : plan.steps) {
        if (step.info.copies != CopyEffects::none())
            step.info.copies = copyEffectsOfMoves({verb.vmid}, move.target, snapshot);
    }
    // Insert the pre-check after the step that checks the nodes.
    plan.steps.insert(plan.steps.begin() + 1, preflightStep(move, false));
    if (noteReplicatedDisks(plan, guest, move.target, snapshot))
        plan.findings.removeIf(
            [](const Finding &finding) { return finding.id == u"migrate.copied"; });
    return plan;
}

ActionPlan planMoveOf(const Verb &verb, const GuestView &guest, const ClusterSnapshot &snapshot)
{
    if (guest.service || guest.highlyAvailable)
        return planHaGuestVerb(verb, snapshot);
    if (guest.isContainer || guest.hosts.isEmpty())
        return planOfflineMove(verb, snapshot);
    return planLiveMigration(verb, guest, snapshot);
}

ActionPlan withRestartOnFailure(ActionPlan move, const GuestView &guest, const NodeName &source,
                                const ClusterSnapshot &snapshot)
{
    const Verb start{.kind
                     = guest.highlyAvailable ? VerbKind::RecoverService : VerbKind::StartGuest,
                     .vmid = guest.id};
    for (Step &step : move.steps) {
        if (step.info.effect.kind == EffectKind::Check)
            continue;
        step.info.safeState = safeStateWithRemedy(
            Message::tr("The guests of %1 are running, on either node", {source.text()}), start,
            snapshot);
        step.recover = [source, guests = move.changes.guests.keys()](Shell &shell) {
            return restartGuestsOn(shell, source, guests);
        };
    }
    return move;
}

void mergeMove(NodeDraft &draft, ActionPlan move)
{
    move.findings.removeIf(
        [](const Finding &finding) { // these are reported for all guests together
            return finding.id == u"migrate.memory" || finding.id == u"migrate.asked"
                || finding.id == u"guest.busy";
        });
    addFindingsOnce(draft.plan, move.findings);
    draft.plan.changes.guests.insert(move.changes.guests);
    draft.plan.needs = std::max(draft.plan.needs, move.needs);
    if (move.confirmation.kind == ConfirmationKind::TypeName)
        draft.requireTypedName(draft.node().text(),
                               draft.plan.confirmation.reason || move.confirmation.reason);
    for (Step &step : move.steps) {
        step.info.isSkippable = step.info.pointOfNoReturn;
        step.info.mayBeginEarly = false;
    }
    draft.add(std::move(move.steps));
}

// A container may use far less than it counts for, so only the VMs can block the plan.
void checkMemoryOfDrain(NodeDraft &draft, const QList<GuestView> &guests, const NodeName &target)
{
    QList<Move> moves;
    for (const GuestView &guest : guests) {
        if (!guest.isContainer)
            moves << Move{guest.id, guestName(guest), draft.node(), target};
    }
    if (!moves.isEmpty())
        checkTargetMemory(draft.plan, moves, draft.snapshot);
    warnIfMemoryIsShort(draft.plan, guests, target, MoveMode::Live, draft.snapshot);
}

void noteStoppedGuests(NodeDraft &draft)
{
    QList<GuestView> stopped = guestsOf(draft.snapshot);
    stopped.removeIf([&draft](const GuestView &guest) {
        return guest.home != draft.node() || !guest.hosts.isEmpty();
    });
    if (!stopped.isEmpty())
        draft.note("migrate.stopped",
                   Message::tr("These stopped guests will stay on %1: %2",
                               {draft.node().text(), namesOf(stopped)}));
}
} // namespace

ActionPlan planPveMove(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> guest = guestWithId(verb.vmid, snapshot);
    return guest ? planMoveOf(verb, *guest, snapshot) : planMigrate(verb, snapshot);
}

ActionPlan planPveEmptyNode(const Verb &verb, const ClusterSnapshot &snapshot)
{
    NodeDraft draft{
        {verb, snapshot,
         nodePlan(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Move all guests off %1"))}};
    draft.requireOneClick();
    if (draft.plan.blocked())
        return draft.plan;
    const NodeName target = verb.target.isEmpty() ? peerOf(snapshot, verb.node) : verb.target;
    const QList<GuestView> guests = guestsOn(verb.node, snapshot);
    draft.plan.touches = {verb.node, target};
    draft.plan.changes.failoverUnpredicted = true; // replication jobs change their direction
    checkNode(draft.plan, target, snapshot);
    if (!freshFact(snapshot, verb.node, &Machine::running))
        draft.block("guest.unknown",
                    Message::tr("The guests running on %1 are unknown", {verb.node.text()}));
    else if (guests.isEmpty())
        draft.block("migrate.empty",
                    Message::tr("No guests are running on %1", {verb.node.text()}));
    if (draft.plan.blocked())
        return draft.plan;
    for (const GuestView &guest : guests) {
        if (draft.plan.changes.guests.contains(guest.id))
            continue; // an HA affinity rule moves it with an earlier guest
        const Verb move{.kind = VerbKind::Migrate, .target = target, .vmid = guest.id};
        mergeMove(draft,
                  withRestartOnFailure(planWithLockWaits(planPveMove, move, snapshot), guest,
                                       verb.node, snapshot));
    }
    checkMemoryOfDrain(draft, guests, target);
    noteStoppedGuests(draft);
    noteGuestLocks(draft.plan, snapshot);
    if (guests.size() > 1)
        draft.note("migrate.between",
                   Message::tr("If you cancel, the remaining guests are not migrated. Guests "
                               "already migrated stay on the target node"));
    // No guest moves unless the pre-checks of all guests pass.
    std::stable_partition(draft.plan.steps.begin(), draft.plan.steps.end(), [](const Step &step) {
        return step.info.effect.kind == EffectKind::Check;
    });
    return draft.finishPlan();
}
} // namespace Core

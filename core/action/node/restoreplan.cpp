// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/restoreplan.h"

#include "core/action/node/nodedraft.h"
#include "core/action/node/restoresteps.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/jobs.h"
#include "core/model/health/volumecopies.h"
#include "core/model/prediction/clusterkind.h"
#include "core/plan/jobstages.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
struct RestoreDraft : NodeDraft {
    const RestoreStack &stack;
    NodeName peer = peerOf(snapshot, verb.node);

    NodeHold holdOn(const NodeName &name) const
    {
        return stack.holding ? stack.holding->holdOf(name, snapshot) : NodeHold::None;
    }
    bool hasRejoined() const { return stack.hasRejoined(node(), snapshot); }
};

// DRBD resyncs each resource from the node that has its newer data, which may be the returning one.
void checkSurvivorData(RestoreDraft &draft)
{
    for (const ReplicationView &view : replicationOf(draft.snapshot)) {
        if (view.copies.order == CopyOrder::Diverged && draft.isNodeReachable())
            draft.block("restore.diverged",
                        Message::tr("Both nodes may have written to %1. Repair it on the "
                                    "Replication page first",
                                    {view.name.text()}));
    }
}

QList<GuestView> guestsWaitingFor(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QList<VolumeCopies> copies = copiesOf(snapshot);
    QList<GuestView> guests = guestsOf(snapshot);
    guests.removeIf([&](const GuestView &guest) {
        const QList<AwaitedCopy> awaited = awaitedCopiesOf(guest, copies);
        return !shouldRun(guest) || !firstWith(awaited, &AwaitedCopy::holder, node);
    });
    return guests;
}

void checkSurvivor(RestoreDraft &draft)
{
    const QList<Argument> names{draft.node().text(), draft.peer.text()};
    if (draft.survivor.isEmpty() && isQuorateMemberNode(draft.node(), draft.snapshot))
        return draft.block("restore.survivor",
                           Message::tr("%1 is the surviving node. Restore %2 instead", names));
    if (draft.survivor.isEmpty())
        return draft.block("node.alone",
                           Message::tr("No other node with quorum reports the state of %1. To stop "
                                       "or start both nodes, use the “Whole cluster” actions",
                                       names.first(1)),
                           "rule 2");
    if (kindOf(draft.snapshot).awaitsFencing(draft.node(), draft.peer, draft.snapshot))
        return draft.block("fencing.now",
                           Message::tr("%1 is waiting for a node to be fenced", names.last(1)),
                           "rule 7");
    if (draft.holdOn(draft.peer) != NodeHold::None)
        return draft.block("restore.peerHeld",
                           Message::tr("%1 is held. Restore that node first", names.last(1)));
    checkSurvivorData(draft);
}

void checkWhatCameBack(RestoreDraft &draft)
{
    Message newSystem = newSystemObstacle(draft.node(), draft.snapshot);
    if (newSystem.isEmpty() && draft.holdOn(draft.node()) == NodeHold::NewSystem)
        newSystem = Message::tr("The replacement of %1 is not finished. Continue with “Node "
                                "replacement” on the Setup page, or run “binomectl node CLUSTER "
                                "restore %1”",
                                {draft.node().text()});
    if (!newSystem.isEmpty())
        return draft.block(canRebuildNodes(draft.snapshot) ? "restore.newSystem" : "restore.byHand",
                           newSystem);
    if (const Message lost = lostDiskObstacle(draft.stack, draft.node(), draft.snapshot);
        !lost.isEmpty())
        draft.block("restore.lostDisk", lost);
}

void addBoot(RestoreDraft &draft)
{
    const QList<Argument> name{draft.node().text()};
    if (draft.isMember())
        return draft.block("node.silent",
                           Message::tr("%1 is a cluster member, but this computer cannot reach it. "
                                       "Restore that connection first",
                                       name));
    if (powerProof(draft.node(), draft.snapshot) == PowerProof::Off) {
        reportBmcPath(draft.plan, draft.route, draft.snapshot);
        draft.add(powerStep(draft.route, PowerState::On));
    } else {
        draft.warn("restore.power",
                   Message::tr("No BMC reports that %1 is off, so the job only waits for it. If it "
                               "is off or hung, power it on or reset it first",
                               name));
    }
    draft.add(awaitSameSystemStep(draft.node()));
}

// A ban would evict the guests that the node already runs.
bool addHold(RestoreDraft &draft)
{
    if (draft.holdOn(draft.node()) != NodeHold::None)
        return true;
    if (!draft.stack.holding || !guestsOn(draft.node(), draft.snapshot).isEmpty())
        return false;
    std::optional<Step> hold = draft.stack.holding->holdStep(draft.node(), draft.snapshot);
    if (hold)
        draft.add(std::move(*hold));
    return hold.has_value();
}

Message admissionStage(const NodeName &node)
{
    return Message::tr("Check %1 and allow guests", {node.text()});
}

ActionPlan withMovesBack(ActionPlan plan, const RestoreStack &stack, const Verb &verb,
                         const QList<GuestView> &guests)
{
    if (!plan.blocked()) {
        QList<GuestView> moving = guests;
        moving.removeIf(
            [&plan](const GuestView &guest) { return plan.changes.guests.contains(guest.id); });
        closeStage(plan.steps, admissionStage(verb.node));
        QStringList away;
        for (const GuestView &guest : std::as_const(moving))
            away << guestName(guest);
        for (const GuestView &guest : std::as_const(moving)) {
            expectMigration(plan, {guest}, verb.node);
            plan.steps.push_back(moveBackStep(stack, guest, verb.node));
            plan.steps.back().info.undoes = Message::tr("These guests are not back on %1: %2",
                                                        {verb.node.text(), shortList(away)});
            away.removeFirst();
        }
        closeStage(plan.steps, moveBackStage());
    }
    return withCompletion(std::move(plan), [&stack, verb, guests](const ActionPlan &completed) {
        return withMovesBack(completed, stack, verb, guests);
    });
}

QList<GuestView> guestsToMoveBack(RestoreDraft &draft)
{
    QList<GuestView> guests;
    QList<GuestView> containers;
    for (const int id : draft.verb.moreGuests) {
        const std::optional<GuestView> guest = guestWithId(id, draft.snapshot);
        if (!guest || !guest->highlyAvailable)
            draft.block("restore.guest",
                        Message::tr("Only a guest under HA can be moved back by this job"));
        else if (guest->hosts == QList{draft.peer})
            (guest->isContainer ? containers : guests) << *guest;
    }
    if (!containers.isEmpty())
        draft.note("restore.containers",
                   Message::tr("These containers stay on %1, because a move restarts them: %2",
                               {draft.peer.text(), namesOf(containers)}));
    return guests;
}

// A doubtful node is better than none, so the user may end the hold without its proofs.
ActionPlan planAdmissionAlone(const RestoreDraft &draft, const Message &doubt)
{
    const auto withDoubt = [doubt, node = draft.node()](ActionPlan plan) {
        if (doubt.isEmpty())
            return plan;
        addFindingsOnce(
            plan,
            {{.id = u"restore.unproved"_s,
              .severity = Severity::Warning,
              .text = Message::tr("%1 is not proved: %2", {node.text(), MessageList{doubt}})}});
        plan.confirmation = {ConfirmationKind::TypeName, node.text(), true};
        return plan;
    };
    return withCompletion(withDoubt(draft.stack.holding->planAdmission(draft.verb, draft.snapshot)),
                          withDoubt);
}

// A resource that was disconnected on the survivor does not reconnect by itself.
void addReconnections(RestoreDraft &draft)
{
    QList<ResourceName> resources;
    for (const ReplicationView &view : replicationOf(draft.snapshot)) {
        const DrbdResource side = view.sides.value(draft.peer);
        if (connectionOf(side) != DrbdConnection::StandAlone || resources.contains(side.name))
            continue;
        resources << side.name;
        draft.add(reconnectIfHarmlessStep(side.name, draft.peer));
    }
}

// Returns the containers, which a move restarts.
QList<int> expectReturns(RestoreDraft &draft)
{
    const auto returningGuests = draft.stack.holding->returningGuests;
    const QList<GuestView> guests
        = returningGuests ? returningGuests(draft.node(), draft.snapshot) : QList<GuestView>();
    QList<int> containers;
    for (const GuestView &guest : guests) {
        (guest.isContainer ? expectRestart : expectMigration)(draft.plan, {guest}, draft.node());
        if (guest.isContainer)
            containers << guest.id;
    }
    if (!guests.isEmpty())
        draft.note("node.moves",
                   Message::tr("These guests will return to %1: %2",
                               {draft.node().text(), namesOf(guests)}));
    return containers;
}

void addRestorationSteps(RestoreDraft &draft)
{
    const bool hasRejoined = draft.hasRejoined();
    draft.expect(draft.isMember() ? NodeChange::ServesAgain : NodeChange::Joins);
    draft.plan.changes.dataUnpredicted = true;
    // A hold would keep these guests down for as long as the replication link is.
    const QList<GuestView> waiting = guestsWaitingFor(draft.node(), draft.snapshot);
    if (!waiting.isEmpty())
        draft.note("restore.awaited",
                   Message::tr("These guests start once %1 is back with their data: %2",
                               {draft.node().text(), namesOf(waiting)}));
    expectStart(draft.plan, waiting, {});
    const bool isHeld
        = waiting.isEmpty() ? addHold(draft) : draft.holdOn(draft.node()) != NodeHold::None;
    if (draft.stack.replicas)
        draft.stack.replicas->addPause(draft);
    closeStage(draft.plan.steps, Message::tr("Hold %1", {draft.node().text()}));
    if (!draft.isNodeReachable())
        addBoot(draft);
    closeStage(draft.plan.steps, Message::tr("Power on"));
    if (!hasRejoined)
        draft.add(restoreMembershipStep(draft.stack, draft.node()));
    closeStage(draft.plan.steps, rejoinStage());
    addReconnections(draft);
    if (!replicationOf(draft.snapshot).isEmpty())
        draft.add(awaitCopyStep(draft.stack, draft.node()));
    closeStage(draft.plan.steps, dataCopyStage(draft.node()));
    if (draft.stack.replicas)
        draft.stack.replicas->addCopy(draft);
    if (isHeld && draft.stack.holding) {
        draft.add(checkFitnessStep(*draft.stack.holding, draft.node()));
        draft.add(admissionStep(*draft.stack.holding, draft.node(), expectReturns(draft)));
    } else if (!hasRejoined) {
        draft.note("restore.notHeld",
                   Message::tr("HA may use %1 as soon as it has joined", {draft.node().text()}));
    }
}

// A guest that has been deleted or has left HA since must not block the job for good.
Verb withPromisedGuests(Verb verb, const ClusterSnapshot &snapshot)
{
    for (const int id : guestsPromisedTo(verb.node, snapshot)) {
        const std::optional<GuestView> guest = guestWithId(id, snapshot);
        if (guest && guest->highlyAvailable && !verb.moreGuests.contains(id))
            verb.moreGuests << id;
    }
    return verb;
}
} // namespace

ActionPlan planRestoration(const RestoreStack &stack, const Verb &request,
                           const ClusterSnapshot &snapshot)
{
    const Verb verb = withPromisedGuests(request, snapshot);
    const char *title = QT_TRANSLATE_NOOP("Core", "Restore redundancy with %1");
    RestoreDraft draft{{{verb, snapshot, nodePlan(verb, snapshot, title)}}, stack};
    if (draft.plan.blocked())
        return draft.plan;
    draft.requireOneClick();
    const NodeHold hold = draft.holdOn(verb.node);
    if (hold != NodeHold::None && draft.survivor.isEmpty() && draft.hasRejoined())
        return planAdmissionAlone(draft, Message::tr("the other node is lost"));
    checkWhatCameBack(draft);
    if (!draft.plan.blocked())
        checkSurvivor(draft);
    const QList<GuestView> guests = guestsToMoveBack(draft);
    if (draft.plan.blocked())
        return draft.finishPlan();
    const bool isComplete = draft.hasRejoined() && areReplicasInSync(snapshot)
        && (!stack.replicas || stack.replicas->isComplete(verb.node, snapshot));
    if (isComplete && hold != NodeHold::None && stack.holding) {
        const Expected<void> fit = stack.holding->checkFit(verb.node, snapshot);
        return withMovesBack(planAdmissionAlone(draft, fit ? Message() : fit.error().what), stack,
                             verb, guests);
    }
    if (!isComplete)
        addRestorationSteps(draft);
    else if (guests.isEmpty() || guestsPromisedTo(verb.node, snapshot).isEmpty())
        draft.block(
            "restore.nothing",
            Message::tr("%1 is in service, and no copy of the data is behind", {verb.node.text()}));
    return withMovesBack(draft.finishPlan(), stack, verb, guests);
}

std::optional<Verb> recordedRestoration(const ClusterSnapshot &snapshot)
{
    for (const Job &job : jobsOf(snapshot)) {
        const std::optional<Verb> verb = requestFromJson(job.request);
        if (job.intent.kind == JobKind::Restore && job.state != JobState::Unreadable && verb
            && verb->kind == VerbKind::RestoreNode)
            return verb;
    }
    return std::nullopt;
}

QList<int> guestsPromisedTo(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const std::optional<Verb> recorded = recordedRestoration(snapshot);
    return recorded && recorded->node == node ? recorded->moreGuests : QList<int>();
}

Message rejoinStage()
{
    return Message::tr("Rejoin");
}

Message dataCopyStage(const NodeName &node)
{
    return Message::tr("Copy the data to %1", {node.text()});
}

Message moveBackStage()
{
    return Message::tr("Move the guests back");
}

QString stageBeforeRestoration(const ActionPlan &plan)
{
    if (firstWith(plan.findings, &Finding::id, u"restore.newSystem"_s))
        return u"replace-node"_s;
    return firstWith(plan.findings, &Finding::id, u"restore.lostDisk"_s) ? u"replace-disk"_s
                                                                         : QString();
}

bool hasNothingToRestore(const ActionPlan &plan)
{
    return firstWith(plan.findings, &Finding::id, u"restore.nothing"_s) != nullptr;
}
} // namespace Core

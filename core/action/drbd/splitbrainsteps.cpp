// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/splitbrainsteps.h"

#include "core/action/drbd/drbddraft.h"
#include "core/action/drbd/splitbrainfolder.h"
#include "core/action/drbd/splitbrainsaving.h"
#include "core/action/drbd/splitbrainvolumes.h"
#include "core/model/firstof.h"

// The order of rule 15: nothing is thrown away before guests, volumes and roles allow it.
namespace Core
{
using namespace std::chrono_literals;

namespace
{
const QString disconnectVerb = QStringLiteral("disconnect");
const QString connectVerb = QStringLiteral("connect");
constexpr auto handshakeTakes = 60s; // two ends find each other and exchange their bitmaps
constexpr auto answersTake = 60s; // of both nodes to all questions, in a bad night

struct Ends {
    NodeName victim, kept;
    ResourceName resource;
    Role keptRole = Role::Unknown;
    bool keptWaits = false; // for its peer: it connects by itself
    ResourceUse use;
    std::shared_ptr<const WrittenMark> mark;
    bool unwritten = false; // that is why nothing of it is saved
    bool whole = false; // then no guest is known: that it is Secondary is the proof
};

Ends endsOf(const SplitBrainRepair &repair)
{
    return {repair.victim.node,
            repair.kept.node,
            repair.resource(),
            repair.pair.peer.role(),
            repair.pair.peer.connection() != DrbdConnection::StandAlone,
            repair.brain.use,
            repair.mark,
            repair.proveUnwritten(),
            repair.brain.whole};
}

// What was written behind the copies' back would be gone without a word.
Expected<void> stillSaved(const QList<DrbdResource> &volumes, const Ends &ends)
{
    const bool later = ends.mark->taken && writtenTo(volumes) != ends.mark->kib;
    const bool first = ends.unwritten && outOfSync(volumes).value_or(Bytes()).value > 0;
    if (!later && !first)
        return {};
    return unseen(Message::tr("Somebody wrote to %1 on %2 meanwhile, and no copy has it: nothing "
                              "was thrown away, plan it again",
                              {ends.resource.text(), ends.victim.text()}));
}

// Not known is asked for again: a node that copied its volumes just now answers slowly.
Expected<void> nobodyRuns(const ClusterSnapshot &now, const Ends &ends)
{
    const std::optional<QList<int>> running = runningOn(now.machines.value(ends.victim), ends.use);
    if (!running)
        return untold(Message::tr("not known: which guests run on %1", {ends.victim.text()}));
    if (running->isEmpty())
        return {};
    return unseen(
        Message::tr("Guest %1, with its disk on %2, runs on %3: nothing was thrown away",
                    {QString::number(running->first()), ends.resource.text(), ends.victim.text()}));
}

// Who is thrown away must still be who was named: alone, Secondary and used by nobody, beside a
// good copy that is not connected either, and that will connect as the plan says: one that met its
// peer meanwhile and refused it does not wait any more.
Expected<void> stillStands(const ClusterSnapshot &now, const Ends &ends)
{
    const auto ready = [](const DrbdResource &side) {
        return connectionOf(side) == DrbdConnection::StandAlone && side.role == Role::Secondary;
    };
    const auto good = [role = ends.keptRole, waits = ends.keptWaits](const DrbdResource &side) {
        const bool alone = connectionOf(side) == DrbdConnection::StandAlone;
        return !isConnected(connectionOf(side)) && alone != waits && side.role == role
            && side.disk == DiskState::UpToDate;
    };
    const Expected<void> own = sees(
        ends.victim, ends.resource,
        message("%1, %2", {word(DrbdConnection::StandAlone), word(Role::Secondary)}), ready)(now);
    const Expected<void> other = sees(
        ends.kept, ends.resource,
        message("%1, %2, %3",
                {word(ends.keptWaits ? DrbdConnection::WFConnection : DrbdConnection::StandAlone),
                 word(ends.keptRole), word(DiskState::UpToDate)}),
        good)(now);
    if (!own || !other)
        return own ? other : own;
    const Expected<void> free = ends.whole ? Expected<void>() : nobodyRuns(now, ends);
    if (!free)
        return free;
    return stillSaved(volumesOf(now, ends.victim, ends.resource), ends);
}

Condition seesStanding(const SplitBrainRepair &repair)
{
    return [ends = endsOf(repair)](const ClusterSnapshot &now) { return stillStands(now, ends); };
}

// drbdadm on one side, which %1 of the title is.
Step sideStep(const SplitBrainRepair &repair, const DrbdSide &side, const char *title,
              const QString &verb, Condition condition, const QStringList &options = {})
{
    const bool ofLink = verb == connectVerb || verb == disconnectVerb; // a third peer stays
    return commandStep(message(title, {side.node.text()}), side.node,
                       drbdadm(*side.syntax, verb,
                               ofLink ? linkOf(side, repair.resource()) : repair.resource(),
                               options),
                       std::move(condition));
}

Step disconnectStep(const SplitBrainRepair &repair)
{
    return sideStep(repair, repair.pair.own, QT_TRANSLATE_NOOP("Core", "Disconnect on %1"),
                    disconnectVerb, seesStandAlone(repair.victim.node, repair.resource()));
}

Step readAgainStep(const SplitBrainRepair &repair)
{
    return lookStep(
        {Message::tr("Read the roles of both sides again"), repair.pair.look(), answersTake},
        [condition = seesStanding(repair)](Shell &shell) {
            return confirmCondition(shell, condition);
        });
}

// Read once more in the same breath: what is sent here cannot be taken back.
Step discardStep(const SplitBrainRepair &repair)
{
    Step step = sideStep(repair, repair.pair.own,
                         QT_TRANSLATE_NOOP("Core", "Connect and throw away what %1 wrote alone"),
                         connectVerb, seesConnecting(repair.victim.node, repair.resource()),
                         {QStringLiteral("--discard-my-data")});
    step.info.pointOfNoReturn = true;
    step.info.timeout = answersTake;
    return onlyIf(seesStanding(repair), std::move(step));
}

Step connectKeptStep(const SplitBrainRepair &repair)
{
    Step step = sideStep(repair, repair.pair.peer, QT_TRANSLATE_NOOP("Core", "Connect on %1"),
                         connectVerb,
                         seesTogether(repair.victim.node, repair.kept.node, repair.resource()));
    step.info.timeout = handshakeTakes;
    return step;
}

// Primary beside a Primary that it is not connected to would be the next split brain.
Step primaryStep(const SplitBrainRepair &repair, const DrbdSide &side)
{
    return onlyIf(seesTogether(repair.victim.node, repair.kept.node, repair.resource()),
                  sideStep(repair, side, QT_TRANSLATE_NOOP("Core", "Make it Primary on %1"),
                           QStringLiteral("primary"),
                           seesRole(side.node, repair.resource(), Role::Primary)));
}

// The last word: a link that was lost meanwhile leaves two sides that go on alone.
Step togetherStep(const SplitBrainRepair &repair)
{
    return watchStep(
        {Message::tr("See both sides connected at the end"), repair.pair.look()},
        [condition = seesTogether(repair.victim.node, repair.kept.node, repair.resource())](
            Shell &shell) { return confirmCondition(shell, condition); });
}

// It dropped the side whose data it did not know. Whether it answers is its own affair.
Step witnessStep(const SplitBrainRepair &repair, const DrbdSide &side, const NodeName &witness)
{
    const auto tries = [witness](const DrbdResource &volume) {
        const DrbdPeer *peer = firstWith(volume.peers, &DrbdPeer::node, witness);
        return peer && peer->connection != DrbdConnection::StandAlone;
    };
    return commandStep(
        Message::tr("Connect %1 to %2 again", {side.node.text(), witness.text()}), side.node,
        drbdadm(*side.syntax, connectVerb,
                ResourceName(repair.resource().text() + u':' + witness.text())),
        sees(side.node, repair.resource(),
             message("%1: %2", {witness.text(), word(DrbdConnection::WFConnection)}), tries));
}

bool standsAlone(const DrbdSide &side)
{
    return side.connection() == DrbdConnection::StandAlone;
}

void addLeaving(std::vector<Step> &steps, const SplitBrainRepair &repair)
{
    const QList<SplitGuest> guests = repair.victim.guests.value_or(QList<SplitGuest>());
    const bool compares = repair.usesVolumes()
        && (repair.kept.volumes || !repair.victim.lost || repair.victim.lost->value > 0);
    if (compares)
        steps.push_back(compareVolumesStep(repair));
    for (const SplitGuest &guest : guests)
        steps.push_back(stopGuestStep(guest, repair.victim.node, repair.tool()));
    if (compares && !guests.isEmpty()) // one may have been made in those minutes
        steps.push_back(compareVolumesStep(repair));
    for (const SplitVolume &volume : repair.saved)
        append(steps, saveSteps(repair, volume));
    if (repair.usesVolumes()) {
        for (const QString &group : repair.brain.use.groups)
            steps.push_back(deactivateStep(repair.victim.node, group));
    }
}
} // namespace

std::vector<Step> readingSteps(const SplitBrainRepair &repair)
{
    std::vector<Step> steps;
    if (!standsAlone(repair.pair.own))
        steps.push_back(disconnectStep(repair));
    // The state that it was found in before somebody made it Secondary; its peer is not connected.
    steps.push_back(sideStep(repair, repair.pair.own,
                             QT_TRANSLATE_NOOP("Core", "Make it Primary on %1 to read its volumes"),
                             QStringLiteral("primary"),
                             seesRole(repair.victim.node, repair.resource(), Role::Primary)));
    steps.push_back(scanStep(repair.victim.node));
    return steps;
}

void addReturn(std::vector<Step> &steps, const SplitBrainRepair &repair)
{
    steps.push_back(
        syncStep(Message::tr("Follow the resync until both are UpToDate"), repair.pair));
    const bool volumes = !repair.brain.use.groups.isEmpty();
    for (const DrbdSide *side : {&repair.pair.own, &repair.pair.peer}) {
        if (!repair.raised.contains(side->node))
            continue;
        steps.push_back(primaryStep(repair, *side));
        if (volumes) // a Secondary cannot be read: LVM would have seen nothing of it before
            steps.push_back(scanStep(side->node));
    }
    const auto ends = [&](const DrbdSide &side) {
        return side.role() == Role::Primary || repair.raised.contains(side.node);
    };
    if (volumes && !repair.raised.isEmpty() && ends(repair.pair.own) && ends(repair.pair.peer))
        steps.push_back(sameGroupsStep(repair));
    for (const VolumeReturn &one : repair.returns)
        append(steps, writeBackSteps(repair, one));
    for (const StoppedGuest &guest : repair.started)
        steps.push_back(startGuestStep(guest, repair.tool()));
    for (const DrbdSide *side : {&repair.pair.own, &repair.pair.peer}) {
        for (const DrbdPeer &third : side->thirdPeers()) {
            if (third.connection == DrbdConnection::StandAlone)
                steps.push_back(witnessStep(repair, *side, third.node));
        }
    }
    steps.push_back(togetherStep(repair));
}

namespace
{
void addDiscarding(std::vector<Step> &steps, const SplitBrainRepair &repair)
{
    steps.push_back(readAgainStep(repair));
    steps.push_back(discardStep(repair));
    if (standsAlone(repair.pair.peer))
        steps.push_back(connectKeptStep(repair));
    addReturn(steps, repair);
}
} // namespace

std::vector<Step> repairSteps(const SplitBrainRepair &repair)
{
    std::vector<Step> steps = folderSteps(repair);
    // Everything that may say no, before a guest is stopped for it.
    if (repair.raisesToRead())
        append(steps, readingSteps(repair));
    addLeaving(steps, repair);
    if (!standsAlone(repair.pair.own) && !repair.raisesToRead())
        steps.push_back(disconnectStep(repair));
    if (repair.pair.own.role() != Role::Secondary || repair.raisesToRead())
        steps.push_back(sideStep(repair, repair.pair.own,
                                 QT_TRANSLATE_NOOP("Core", "Make it Secondary on %1"),
                                 QStringLiteral("secondary"),
                                 seesRole(repair.victim.node, repair.resource(), Role::Secondary)));
    addDiscarding(steps, repair);
    return steps;
}

std::vector<Step> wholeRepairSteps(const SplitBrainRepair &repair)
{
    std::vector<Step> steps;
    for (const SplitVolume &volume : repair.saved)
        steps.push_back(findDiskStep(repair, volume));
    append(steps, folderSteps(repair));
    if (!standsAlone(repair.pair.own))
        steps.push_back(disconnectStep(repair));
    for (const SplitVolume &volume : repair.saved)
        steps.push_back(onlyIf(seesRole(repair.victim.node, repair.resource(), Role::Secondary),
                               saveDiskStep(repair, volume)));
    addDiscarding(steps, repair);
    return steps;
}

ActionPlan begunRepair(const SplitBrainWish &wish, const NodeName &kept,
                       const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planFor(Verb{VerbKind::Repair, wish.victim, {}, 0, wish.resource}, snapshot,
                              Message::tr("Repair %1: keep %2's copy, overwrite %3's",
                                          {wish.resource.text(), kept.text(), wish.victim.text()}));
    plan.touches = nodesOf(snapshot);
    plan.confirmation = {ConfirmationKind::TypeName, wish.victim.text(), true};
    return plan;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/incident.h"

#include "core/model/clusterkind.h"
#include "core/model/divergence.h"
#include "core/model/firstof.h"
#include "core/model/membership.h"
#include "core/model/powerproof.h"
#include "core/model/repairnotices.h"
#include "core/model/savedcopies.h"

#include <algorithm>

namespace Core
{
namespace
{
using namespace std::chrono_literals;
using MaybeIncident = std::optional<Incident>;

// Rule 10 of the trade, from the last sign of life on.
constexpr std::chrono::milliseconds defaultToken = 10s; // where no file says it
constexpr auto agentTakes = 20s; // fence_ipmilan until the power was seen off
constexpr auto startTakes = 10s; // of the HA manager, until the guest has a process
constexpr auto tooLong = 180s; // fencing that takes longer does not succeed

struct Scene {
    const ClusterSnapshot &snapshot;
    const QDateTime &now;
    QList<GuestView> guests;

    std::chrono::milliseconds token() const
    {
        if (snapshot.configuration && snapshot.configuration->totemToken)
            return *snapshot.configuration->totemToken;
        const ClusterKind &kind = kindOf(snapshot);
        const std::optional<FailoverTimes> times = kind.times(snapshot);
        return times && kind.fencesByBmc() ? times->noticed.most : defaultToken;
    }
    const Machine &machine(const NodeName &name) const { return *snapshot.machines.find(name); }
};

// Guests that should run and run nowhere, with their numbers as one text.
struct Missing {
    int count = 0;
    QString ids;
    int first = 0;
};

template <typename Test> Missing missing(const Scene &scene, Test isMeant)
{
    QStringList ids;
    int first = 0;
    for (const GuestView &guest : scene.guests) {
        if (!guest.hosts.isEmpty() || !shouldRun(guest) || !isMeant(guest))
            continue;
        first = first ? first : guest.id;
        ids << shortGuestName(guest.id, guest.name);
    }
    return {int(ids.size()), ids.join(QStringLiteral(", ")), first};
}

Missing missingOf(const Scene &scene, const NodeName &dead)
{
    return missing(scene, [&dead](const GuestView &guest) {
        const bool frozen = guest.service && guest.service->frozen; // fencing does not start it
        return guest.highlyAvailable && !frozen
            && (guest.service ? guest.service->owner == dead : guest.home == dead);
    });
}

MaybeIncident runningTwice(const Scene &scene)
{
    const GuestView *guest = firstOf(scene.guests, runsTwice);
    if (!guest)
        return std::nullopt;
    return Incident{.kind = IncidentKind::RunsTwice,
                    .what
                    = Message::tr("Guest %1 runs on %2 and on %3 at once: both write to its disk",
                                  {shortGuestName(guest->id, guest->name), guest->hosts[0].text(),
                                   guest->hosts[1].text()}),
                    .next = Message::tr("Stop it on one of them now"),
                    .guest = guest->id};
}

// ---- quorum

Message afterQuorum(const Scene &scene, const NodeName &node, const NodeName &peer)
{
    const auto reset = kindOf(scene.snapshot).resetsAt(node, scene.snapshot);
    if (reset && scene.now < *reset)
        return Message::tr(
            "It resets itself at about %1, unless it sees %2 or the third vote before",
            {*reset, peer.text()});
    const auto &config = scene.snapshot.configuration;
    if (config && !config->quorumDisk && !config->quorumServer)
        return Message::tr("It resumes when it sees %1 again", {peer.text()});
    return Message::tr("It goes on when it sees %1 or the third vote again", {peer.text()});
}

MaybeIncident quorumLost(const Scene &scene)
{
    for (const NodeName &name : nodesOf(scene.snapshot)) {
        const QuorumState *quorum = freshFact(scene.machine(name), scene.machine(name).quorum);
        if (!quorum || quorum->quorate || startsAgain(scene.machine(name), scene.snapshot))
            continue;
        const NodeName peer = peerOf(scene.snapshot, name);
        const bool peerOff = !peer.isEmpty() && isProvenOff(scene.machine(peer), scene.snapshot);
        return Incident{
            .kind = IncidentKind::QuorumLost,
            .what = Message::tr("%1 has no quorum, %2 of %3 votes: %4",
                                {name.text(), qint64(quorum->totalVotes), qint64(quorum->quorum),
                                 MessageList{kindOf(scene.snapshot).words().withoutQuorum}}),
            .next = peerOff ? Message::tr("%1 is off: start it, or give %2 quorum on its own",
                                          {peer.text(), name.text()})
                            : afterQuorum(scene, name, peer),
            .remedy = peerOff ? Remedy::LowerVotes : Remedy::None,
            .node = name};
    }
    return std::nullopt;
}

// ---- a lost node

bool cannotFence(const Scene &scene, const Machine &dead, const Machine &observer)
{
    const Consequence fencing
        = kindOf(scene.snapshot).fencing(dead.name, false, observer.name, scene.snapshot);
    if (fencing.state == VerdictState::Warning || dead.bmc.value(Observer(observer.name)).error)
        return true;
    const std::optional<QDateTime> &since = dead.contact.since;
    return since && since->msecsTo(scene.now) > (scene.token() + tooLong).count();
}

Incident fencingFails(const Scene &scene, const Machine &dead, const Machine &observer)
{
    const Missing down = missingOf(scene, dead.name);
    const QList<Argument> names{observer.name.text(), dead.name.text(), down.ids};
    return {
        .kind = IncidentKind::FencingFails,
        .what = down.count > 0
            ? message(
                QT_TRANSLATE_N_NOOP(
                    "Core",
                    "%1 cannot fence %2: %n guest(s) stay down (%3) until %2 is known to be off"),
                names, down.count)
            : Message::tr("%1 cannot fence %2: HA does nothing until %2 is known to be off", names),
        .next = message(
            isProvenOff(dead, scene.snapshot)
                ? QT_TRANSLATE_NOOP("Core", "The BMC of %2 says that it is off: acknowledge that")
                : QT_TRANSLATE_NOOP("Core",
                                    "Make sure that %2 has no power, then acknowledge that"),
            names),
        .remedy = Remedy::AckFence,
        .node = dead.name};
}

Message startsAgainAt(const Machine &dead, const Machine &observer, std::chrono::milliseconds takes)
{
    return dead.contact.since
        ? Message::tr("They start again on %1 at about %2",
                      {observer.name.text(), dead.contact.since->addMSecs(takes.count())})
        : Message();
}

Incident fencing(const Scene &scene, const Machine &dead, const Machine &observer)
{
    const Missing down = missingOf(scene, dead.name);
    const QList<Argument> names{observer.name.text(), dead.name.text(), down.ids};
    if (down.count == 0)
        return {.kind = IncidentKind::Fencing,
                .what = Message::tr("%2 is lost and %1 is fencing it", names),
                .node = dead.name};
    return {.kind = IncidentKind::Fencing,
            .what
            = message(QT_TRANSLATE_N_NOOP(
                          "Core",
                          "%2 is lost and %1 is fencing it: %n guest(s) are down until then (%3)"),
                      names, down.count),
            .next = startsAgainAt(dead, observer, scene.token() + agentTakes + startTakes),
            .node = dead.name};
}

// Where time alone proves that a node is off, its guests come back at a moment that can be told.
MaybeIncident waitedFor(const Scene &scene, const Machine &dead, const Machine &observer)
{
    const Missing down = missingOf(scene, dead.name);
    if (!freshFact(observer, observer.pveHa) || !isDeniedByPeer(dead, scene.snapshot)
        || down.count == 0)
        return std::nullopt;
    const std::optional<FailoverTimes> times = kindOf(scene.snapshot).times(scene.snapshot);
    return Incident{
        .kind = IncidentKind::Fencing,
        .what = message(
            QT_TRANSLATE_N_NOOP(
                "Core",
                "%1 is lost: %n guest(s) are down (%2) until its watchdog has surely reset it"),
            {dead.name.text(), down.ids}, down.count),
        .next = times ? startsAgainAt(dead, observer, times->noticed.most + times->fenced.most)
                      : Message(),
        .node = dead.name};
}

// Fenced, or left: its guests start on the other node, or have done so.
Incident afterwards(const Scene &scene, const Machine &dead, const Machine &observer)
{
    const Missing down = missing(scene, [](const GuestView &guest) {
        return guest.service
            && (guest.service->state == ServiceState::Starting
                || guest.service->state == ServiceState::Recovering
                || guest.service->state == ServiceState::Recoverable);
    });
    const QList<Argument> names{observer.name.text(), dead.name.text(), down.ids};
    if (down.count > 0)
        return {.kind = IncidentKind::Starting,
                .what = message(
                    QT_TRANSLATE_N_NOOP("Core", "%2 was fenced: %n guest(s) start on %1 now (%3)"),
                    names, down.count)};
    const bool off = isProvenOff(dead, scene.snapshot);
    return {.kind = IncidentKind::NodeLost,
            .state = VerdictState::Warning,
            .what = Message::tr("%2 is out of the cluster: %1 carries everything alone", names),
            .next = off ? Message::tr("It is off: find out why, then start it") : Message(),
            .remedy = off ? Remedy::PowerOn : Remedy::None,
            .node = dead.name};
}

MaybeIncident silence(const Scene &scene, const Machine &silent, const Machine &observer)
{
    const bool wasHeard = silent.contact.state == ContactState::Silent
        || silent.contact.state == ContactState::Lost;
    if (!wasHeard || !silent.contact.since)
        return std::nullopt; // its host key or its password is awaited, say
    const QDateTime noticed = silent.contact.since->addMSecs(scene.token().count());
    if (scene.now > noticed.addSecs(15))
        return std::nullopt; // the cluster sees it: only our way there is cut
    const char *next = isProvenOff(silent, scene.snapshot)
        ? QT_TRANSLATE_NOOP(
            "Core", "Its BMC says that it is off: %1 notices at about %2 and tries to fence it")
        : QT_TRANSLATE_NOOP("Core", "If it is dead, %1 notices at about %2 and tries to fence it");
    return Incident{.kind = IncidentKind::NodeSilent,
                    .state = VerdictState::Warning,
                    .what = Message::tr("%1 has not answered since %2",
                                        {silent.name.text(), *silent.contact.since}),
                    .next = message(next, {observer.name.text(), noticed}),
                    .node = silent.name};
}

Incident switchedOff(const Machine &machine, const Machine &observer)
{
    return {.kind = IncidentKind::SwitchedOff,
            .state = VerdictState::Warning,
            .what = Message::tr("%1 was switched off from here at %2: %3 carries everything alone",
                                {machine.name.text(), machine.order->at, observer.name.text()}),
            .remedy = Remedy::PowerOn,
            .node = machine.name};
}

MaybeIncident nodeLost(const Scene &scene)
{
    for (const NodeName &name : nodesOf(scene.snapshot)) {
        const NodeName peer = peerOf(scene.snapshot, name);
        if (peer.isEmpty() || answers(scene.machine(name)) || !answers(scene.machine(peer)))
            continue;
        const Machine &dead = scene.machine(name);
        const Machine &observer = scene.machine(peer);
        if (MaybeIncident waited = waitedFor(scene, dead, observer))
            return waited;
        if (kindOf(scene.snapshot).awaitsFencing(name, peer, scene.snapshot))
            return cannotFence(scene, dead, observer) ? fencingFails(scene, dead, observer)
                                                      : fencing(scene, dead, observer);
        const OrderedState ordered = orderedState(dead, scene.snapshot);
        if (ordered == OrderedState::Off)
            return switchedOff(dead, observer);
        if (ordered != OrderedState::None)
            return std::nullopt; // it is on its way
        return isDeniedByPeer(dead, scene.snapshot) ? afterwards(scene, dead, observer)
                                                    : silence(scene, dead, observer);
    }
    return std::nullopt;
}

// ---- data and guests

bool bothWrite(const Apart &apart)
{
    return apart.sides.size() == 2 && std::ranges::all_of(apart.sides, [](const ApartSide &side) {
               return side.role == Role::Primary && side.disk == DiskState::UpToDate;
           });
}

MaybeIncident apartSides(const Scene &scene)
{
    QStringList split;
    QStringList drifting;
    bool linkDown = false;
    for (const Apart &apart : apartResources(scene.snapshot)) {
        linkDown = linkDown || isLinkDown(apart, scene.snapshot);
        if (apart.kind == ApartKind::SplitBrain)
            split << apart.resource.text();
        else if (bothWrite(apart))
            drifting << apart.resource.text();
    }
    split.removeDuplicates(); // each volume of a resource is apart
    drifting.removeDuplicates();
    if (!split.isEmpty())
        return Incident{.kind = IncidentKind::SplitBrain,
                        .what = Message::tr("Split brain of %1: each node went on alone, and they "
                                            "will not reconnect by themselves",
                                            {split.join(QStringLiteral(", "))}),
                        .next = linkDown ? Message::tr(
                                    "Restore the replication link, then choose the side to keep")
                                         : Message::tr("Choose the side to keep"),
                        .remedy = Remedy::RepairSplitBrain,
                        .resource = ResourceName(split.first())};
    if (drifting.isEmpty())
        return std::nullopt;
    return Incident{
        .kind = IncidentKind::Drifting,
        .what
        = Message::tr("%1 is not replicated while both nodes write to it: the copies drift apart",
                      {drifting.join(QStringLiteral(", "))}),
        .next = Message::tr(
            "Stop its guests on one node: what is written there now is lost in the repair"),
        .resource = ResourceName(drifting.first())};
}

// Guests stay stopped until somebody decides.
MaybeIncident repairPending(const Scene &scene)
{
    for (const RepairNotice &notice : repairNotices(scene.snapshot)) {
        if (notice.kind != NoticeKind::Unfinished
            && !waitsForSavedCopy(notice.guest, scene.snapshot))
            continue;
        return Incident{.kind = IncidentKind::RepairPending,
                        .state = notice.verdict.state,
                        .what = notice.verdict.headline,
                        .next = notice.verdict.reason,
                        .remedy = Remedy::RepairSplitBrain,
                        .node = notice.node,
                        .resource = notice.resource,
                        .guest = notice.guest};
    }
    return std::nullopt;
}

MaybeIncident guestFailed(const Scene &scene)
{
    const Missing failed = missing(scene, [](const GuestView &guest) {
        return guest.service && guest.service->state == ServiceState::Failed;
    });
    if (failed.count == 0)
        return std::nullopt;
    return Incident{
        .kind = IncidentKind::GuestFailed,
        .what
        = message(QT_TRANSLATE_N_NOOP(
                      "Core",
                      "HA gave up on %n guest(s) (%1): they stay down until their state is reset"),
                  {failed.ids}, failed.count),
        .remedy = Remedy::ResetService,
        .guest = failed.first};
}
} // namespace

std::optional<Incident> incidentOf(const ClusterSnapshot &snapshot, const QDateTime &now)
{
    const Scene scene{snapshot, now, guestsOf(snapshot)};
    MaybeIncident gravest;
    for (const auto look :
         {runningTwice, quorumLost, nodeLost, apartSides, guestFailed, repairPending}) {
        const MaybeIncident found = look(scene);
        if (found && (!gravest || found->kind < gravest->kind))
            gravest = found;
    }
    return gravest;
}
} // namespace Core

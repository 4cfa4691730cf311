// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/nodeloss.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/drbdfencing.h"
#include "core/model/health/nodedeparture.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/isolatedvote.h"
#include "core/model/prediction/timeline.h"
#include "core/model/prediction/votes.h"

#include <algorithm>

namespace Core
{
namespace
{
void predictFenceByIsolatedNode(Prediction &prediction, const NodeName &isolated,
                                const NodeName &healthy)
{
    prediction.designRisk = true;
    prediction.timeline << timelineEntry(
        VerdictState::Warning, "rule 20",
        QT_TRANSLATE_NOOP("Core",
                          "fence race: %1 keeps the quorum disk's vote too long; if it still "
                          "reaches the BMC of %2, it can power off %2, and all HA guests stop"),
        {isolated.text(), healthy.text()});
    for (GuestFate &fate : prediction.guests)
        setGuestOutcome(fate, Fate::Unknown, "rule 20",
                        QT_TRANSLATE_NOOP("Core", "the surviving node cannot be predicted"));
    appendGuestOutcomes(prediction, {});
}

// A quorum server within the cluster is lost with its node. It cannot restart without quorum.
Consequence quorumEntryOfSurvivor(const NodeName &survivor, LostParts loss,
                                  const ClusterSnapshot &snapshot)
{
    const std::optional<ServiceHost> host = hostOfQuorumServer(snapshot);
    const bool losesServer = host && loss.nodes.contains(host->node);
    loss.disk = loss.disk || losesServer;
    Consequence entry = quorumEntryAfterLoss(survivor, loss, snapshot);
    if (losesServer && entry.state == VerdictState::Warning)
        entry.text = Message::tr("the quorum server is %1, so %2",
                                 {MessageList{host->text()}, MessageList{entry.text}});
    return entry;
}
} // namespace

Consequence quorumEntryAfterLoss(const NodeName &observer, const LostParts &loss,
                                 const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, observer);
    const QList<EvidenceRef> evidence{machine.quorum.evidence, machine.members.evidence};
    const auto votes = isMachineReachable(machine)
        ? votesLeft(observer, {loss.nodes.value(0), loss.disk}, snapshot)
        : std::nullopt;
    if (!votes)
        return timelineEntry(
            VerdictState::Unknown, "rule 2",
            QT_TRANSLATE_NOOP("Core", "cannot determine how many votes %1 would have left"),
            {observer.text()}, evidence);
    if ((votes->left < votes->needed || !machine.quorum.value->quorate)
        && kindOf(snapshot).ignoresQuorum(observer, snapshot))
        return timelineEntry(
            VerdictState::Ok, "rule 1",
            QT_TRANSLATE_NOOP("Core",
                              "%1 continues without quorum, because no-quorum-policy is “ignore”"),
            {observer.text()}, evidence);
    // With wait_for_all, a node can have enough votes and still no quorum.
    if (!machine.quorum.value->quorate && votes->left >= votes->needed) {
        Consequence waiting = timelineEntry(
            VerdictState::Warning, "rule 2",
            QT_TRANSLATE_NOOP("Core", "%1 has no quorum until the other node has joined"),
            {observer.text()}, evidence);
        waiting.turn = Turn::LosesQuorum;
        waiting.node = observer;
        return waiting;
    }
    const NodeName server = unreachableQuorumServer(snapshot);
    const auto alone = votesLeft(observer, {loss.nodes.value(0), true}, snapshot);
    if (!loss.disk && !server.isEmpty() && votes->left >= votes->needed && alone
        && alone->left < alone->needed)
        return timelineEntry(VerdictState::Unknown, "rule 22",
                             QT_TRANSLATE_NOOP("Core", "the quorum server %1 is unreachable"),
                             {server.text()}, evidence);
    if (votes->needed < machine.quorum.value->quorum)
        return timelineEntry(VerdictState::Ok, "rule 2",
                             QT_TRANSLATE_NOOP("Core", "%1 keeps quorum as the tie breaker"),
                             {observer.text()}, evidence);
    const QList<Argument> arguments{observer.text(), qint64(votes->left), qint64(votes->needed)};
    if (votes->left >= votes->needed)
        return timelineEntry(
            VerdictState::Ok, "rule 2",
            QT_TRANSLATE_NOOP("Core", "%1 keeps quorum (votes left: %2, needed: %3)"), arguments,
            evidence);
    Consequence lost
        = timelineEntry(VerdictState::Warning, "rule 2",
                        QT_TRANSLATE_NOOP("Core", "%1 loses quorum (votes left: %2, needed: %3)"),
                        arguments, evidence);
    lost.turn = Turn::LosesQuorum;
    lost.node = observer;
    return lost;
}

Consequence fenceRaceWinnerEntry(const NodeName &winner)
{
    return timelineEntry(
        VerdictState::Ok, "rule 20",
        QT_TRANSLATE_NOOP(
            "Core", "both nodes keep quorum; %1 survives because it is protected by a fence delay"),
        {winner.text()});
}

Consequence fenceLoopEntry()
{
    return timelineEntry(
        VerdictState::Warning, "rule 20",
        QT_TRANSLATE_NOOP("Core",
                          "fence loop: the fenced node reboots and fences the other; keep one node "
                          "powered off until the link is repaired"));
}

// Both nodes have quorum and can reach each other's BMC, so either may win.
void predictMutualFencing(Prediction &prediction, const ClusterSnapshot &snapshot)
{
    prediction.designRisk = true;
    if (std::ranges::any_of(nodesOf(snapshot), [&snapshot](const NodeName &node) {
            return !kindOf(snapshot).requiresFencing(node, snapshot);
        })) {
        const char *const runsTwice
            = QT_TRANSLATE_NOOP("Core", "without fencing, both nodes run all the resources");
        prediction.timeline << timelineEntry(VerdictState::Warning, "rule 20", runsTwice);
        for (GuestFate &fate : prediction.guests)
            setGuestOutcome(fate, Fate::Unknown, "rule 20", runsTwice);
        return;
    }
    prediction.timeline << timelineEntry(
        VerdictState::Warning, "rule 20",
        QT_TRANSLATE_NOOP(
            "Core",
            "fence race: both nodes keep quorum and fence each other; the faster one survives"));
    for (GuestFate &fate : prediction.guests)
        setGuestOutcome(fate, Fate::Unknown, "rule 20",
                        QT_TRANSLATE_NOOP("Core", "the surviving node cannot be predicted"));
}

// A timeline entry that is Ok if the surviving node itself reports that it is in the cluster.
Consequence NodeLoss::survivorMembershipEntry(const NodeName &lost,
                                              const NodeName &survivingNode) const
{
    const Machine &gone = machineOf(m_snapshot, lost);
    const Machine &left = machineOf(m_snapshot, survivingNode);
    const QList<Argument> names{survivingNode.text(), lost.text()};
    // On Proxmox VE, a node without pve-cluster keeps its vote but is no member.
    if (isOutsideCluster(left) || (reportsQuorum(left) && hasLeftCluster(left, m_snapshot)))
        return timelineEntry(
            VerdictState::Warning, "rule 20",
            QT_TRANSLATE_NOOP("Core", "%1 is not in the cluster and cannot start guests"), names,
            {left.quorum.evidence});
    if (!isMachineReachable(left) && isDroppedByPeer(left, m_snapshot))
        return timelineEntry(
            VerdictState::Warning, "rule 20",
            QT_TRANSLATE_NOOP("Core", "%1 is already down, so no node can take over"), names,
            {gone.members.evidence});
    for (const Machine *silent : {&left, &gone}) {
        if (!isMachineReachable(*silent))
            return timelineEntry(VerdictState::Unknown, "rule 21",
                                 QT_TRANSLATE_NOOP("Core", "node %1 is unreachable"),
                                 {silent->name.text()});
    }
    if (!freshFact(gone, gone.running) && !freshFact(gone, gone.vms))
        return timelineEntry(VerdictState::Unknown, "rule 19",
                             QT_TRANSLATE_NOOP("Core", "%1 has not reported its running guests"),
                             {lost.text()});
    return {};
}

SurvivorChecks NodeLoss::checkSurvivor(const LostParts &loss, const NodeName &survivingNode) const
{
    const NodeName lost = loss.nodes.first();
    QList<GuestView> moving = m_guests;
    moving.removeIf([&](const GuestView &guest) {
        return !guest.hosts.contains(lost)
            || m_kind.recovery(guest, survivingNode, m_snapshot).fate != Fate::Restarts;
    });
    SurvivorChecks checks{
        .quorum = quorumEntryOfSurvivor(survivingNode, loss, m_snapshot),
        .haManager = m_kind.haManager(survivingNode, m_snapshot),
        .fencing = m_kind.fencing(lost, loss.bmcs.contains(lost), survivingNode, m_snapshot),
        .memory = m_kind.memory(moving, survivingNode, m_takeover, m_snapshot),
        .requiresFencing = m_kind.requiresFencing(survivingNode, m_snapshot)};
    checks.fencing.node = lost;
    if (checks.fencing.state == VerdictState::Ok)
        checks.fencing.turn = Turn::Fenced;
    else if (checks.fencing.state == VerdictState::Warning)
        checks.fencing.turn = Turn::NotFenced;
    if (const std::optional<FailoverTimes> times = m_kind.times(lost, m_snapshot)) {
        checks.quorum.after = times->noticed;
        if (checks.fencing.state == VerdictState::Ok)
            checks.fencing.after = times->noticed + times->fenced;
    }
    return checks;
}

void NodeLoss::predictNodeLoss(Prediction &prediction, const LostParts &loss) const
{
    const NodeName lost = loss.nodes.first();
    const NodeName survivingNode = peerOf(m_snapshot, lost);
    const SurvivorChecks checks = checkSurvivor(loss, survivingNode);
    setGuestOutcomes(prediction, [&](const GuestView &guest, GuestFate &fate) {
        if (guest.hosts.contains(lost))
            fate
                = predictRestart({guest, survivingNode, loss.link, m_takeover, m_snapshot}, checks);
    });
    Consequence there = survivorMembershipEntry(lost, survivingNode);
    if (loss.nodes.size() > 1)
        there = timelineEntry(VerdictState::Warning, "rule 20",
                              QT_TRANSLATE_NOOP("Core", "no nodes remain"));
    if (there.state != VerdictState::Ok)
        return predictWithoutSurvivor(prediction, loss, there);
    prediction.timeline << checks.quorum;
    if (checks.quorum.state == VerdictState::Warning)
        return predictQuorumLoss(prediction, loss, checks);
    const bool bothKeepQuorum = !loss.cutOff.isEmpty()
        && quorumEntryAfterLoss(lost, {.nodes = {survivingNode}, .disk = true}, m_snapshot).state
            == VerdictState::Ok;
    if (bothKeepQuorum)
        return predictFenceRace(prediction, loss);
    if (!loss.cutOff.isEmpty() && !loss.bmcs.contains(survivingNode)
        && mayFenceWhenIsolated(lost, m_snapshot))
        return predictFenceByIsolatedNode(prediction, lost, survivingNode);
    predictFailover(prediction, checks, survivingNode);
}

void NodeLoss::predictWithoutSurvivor(Prediction &prediction, const LostParts &loss,
                                      const Consequence &why) const
{
    prediction.timeline << why;
    setGuestOutcomes(prediction, [&](const GuestView &guest, GuestFate &fate) {
        if (why.state == VerdictState::Unknown)
            setGuestOutcome(fate, Fate::Unknown, "rule 21", why.text.source, why.text.args);
        else if (loss.nodes.contains(guest.hosts.first()))
            setGuestOutcome(fate, Fate::StaysDown, "rule 20",
                            QT_TRANSLATE_NOOP("Core", "down until an administrator intervenes"));
    });
    if (why.state != VerdictState::Warning)
        return;
    predictDiskLosses(prediction, loss);
    appendGuestOutcomes(prediction, {});
}

// The guests that would otherwise go on, but get a disk from the lost node. A node that has only
// lost its network, and that nobody fences, still serves DRBD over the replication link.
void NodeLoss::predictDiskLosses(Prediction &prediction, const LostParts &loss) const
{
    const NodeName lost = loss.nodes.first();
    const bool servesDrbd = loss.cutOff.contains(lost) && !loss.link;
    setGuestOutcomes(prediction, [&](const GuestView &guest, GuestFate &fate) {
        if (fate.fate != Fate::GoesOn)
            return;
        std::optional<GuestFate> effect
            = servesDrbd ? std::nullopt : m_takeover.effectOfPeerLossOn(guest);
        if (!effect)
            effect = m_takeover.effectOfServerLossOn(guest, lost);
        if (effect)
            copyGuestOutcome(fate, *effect);
    });
}

void NodeLoss::predictFenceRace(Prediction &prediction, const LostParts &loss) const
{
    const NodeName winner = m_kind.fenceRaceWinner(m_snapshot);
    if (winner.isEmpty() || !m_kind.requiresFencing(winner, m_snapshot)) {
        predictMutualFencing(prediction, m_snapshot);
        appendGuestOutcomes(prediction, {});
        return;
    }
    prediction.timeline = {fenceRaceWinnerEntry(winner)};
    setGuestOutcomes(prediction, [](const GuestView &guest, GuestFate &fate) {
        fate = {.id = fate.id, .name = fate.name, .evidence = guest.evidence};
    });
    predictNodeLoss(prediction,
                    {.nodes = {peerOf(m_snapshot, winner)},
                     .bmcs = loss.bmcs,
                     .disk = loss.disk,
                     .link = loss.link});
    if (std::ranges::any_of(prediction.timeline, [](const Consequence &entry) {
            return entry.state != VerdictState::Ok;
        }))
        return;
    prediction.designRisk = true;
    if (loss.cutOff.contains(winner))
        prediction.timeline << timelineEntry(
            VerdictState::Warning, "rule 20",
            QT_TRANSLATE_NOOP("Core",
                              "if %1 can still fence its peer, all guests end up on the node that "
                              "has no network"),
            {winner.text()});
    else if (m_kind.hasFenceDomain()) // a booting node does not wait for its peer
        prediction.timeline << fenceLoopEntry();
}

void NodeLoss::predictQuorumLoss(Prediction &prediction, const LostParts &loss,
                                 const SurvivorChecks &checks) const
{
    const NodeName lost = loss.nodes.first();
    const NodeName survivingNode = peerOf(m_snapshot, lost);
    // A guest that requires neither quorum nor fencing restarts all the same.
    SurvivorChecks exempt = checks;
    exempt.quorum.state = VerdictState::Ok;
    prediction.timeline << m_kind.withoutQuorum(survivingNode);
    setGuestOutcomes(prediction, [&](const GuestView &guest, GuestFate &fate) {
        const bool needsRestart = guest.service && guest.hosts.contains(lost);
        GuestView onSurvivor = guest;
        onSurvivor.hosts = {survivingNode};
        if (needsRestart && !checks.requiresFencing
            && !m_kind.stopsWithoutQuorum(onSurvivor, m_snapshot))
            fate
                = predictRestart({guest, survivingNode, loss.link, m_takeover, m_snapshot}, exempt);
        else if (needsRestart || m_kind.stopsWithoutQuorum(guest, m_snapshot))
            setGuestOutcome(fate, Fate::StaysDown, "rule 1",
                            QT_TRANSLATE_NOOP("Core", "down until quorum is restored"));
        else if (guest.hosts.contains(lost))
            setGuestOutcome(fate, Fate::Unprotected, "rule 20",
                            QT_TRANSLATE_NOOP("Core", "not under HA, down until its node is back"));
    });
    predictDiskLosses(prediction, loss);
    appendGuestOutcomes(prediction, {});
}

void NodeLoss::predictFailover(Prediction &prediction, const SurvivorChecks &checks,
                               const NodeName &survivingNode) const
{
    const Message pause
        = survivorPauseText(checks.fencing.node, m_guests, m_takeover.replication(), m_snapshot);
    if (!pause.isEmpty())
        prediction.timeline << timelineEntry(VerdictState::Ok, "rule 14", pause.source, pause.args);
    prediction.timeline << checks.fencing;
    const auto restarts = [](const GuestFate &guest) { return !guest.to.isEmpty(); };
    if (std::ranges::any_of(prediction.guests, restarts))
        prediction.timeline << checks.memory;
    prediction.skipsFencing = !checks.requiresFencing;
    const bool stalled = checks.requiresFencing && checks.fencing.state == VerdictState::Warning;
    predictDiskLosses(prediction, {.nodes = {checks.fencing.node}});
    setGuestOutcomes(prediction, [&](const GuestView &guest, GuestFate &fate) {
        if (stalled || fate.fate != Fate::GoesOn)
            return;
        if (const std::optional<GuestFate> effect
            = m_kind.effectOnSurvivorGuest(guest, survivingNode, m_snapshot))
            copyGuestOutcome(fate, *effect);
    });
    const std::optional<FailoverTimes> times = m_kind.times(checks.fencing.node, m_snapshot);
    appendGuestOutcomes(prediction,
                        times ? std::optional(times->noticed + times->fenced + times->booted)
                              : std::nullopt);
    prediction.timeline << m_kind.nonGuestLosses(survivingNode, m_snapshot);
    // A guest's outcome makes the more useful message, but the data of a stopped guest also
    // matters.
    const bool harmless = std::ranges::none_of(prediction.timeline, [](const Consequence &line) {
        return rank(line.state) > rank(VerdictState::Unknown);
    });
    if (const auto data
        = m_takeover.unreplicatedDataEntry(peerOf(m_snapshot, survivingNode), survivingNode);
        data && harmless)
        prediction.timeline << *data;
    // Only running guests have an outcome, but a stopped HA guest needs the manager too.
    const auto isStoppedUnderHa
        = [](const GuestView &guest) { return guest.highlyAvailable && guest.hosts.isEmpty(); };
    if (harmless && checks.haManager.state == VerdictState::Warning
        && std::ranges::any_of(guestsOf(m_snapshot), isStoppedUnderHa))
        prediction.timeline << checks.haManager;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/failuremodel.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/replicationcut.h"
#include "core/model/prediction/timeline.h"
#include "core/model/prediction/votes.h"

#include <algorithm>

namespace Core
{
FailureModel::FailureModel(const ClusterSnapshot &snapshot, const QList<ReplicationView> &copies)
    : FailureModel(snapshot, copies, guestsOf(snapshot))
{
}

FailureModel::FailureModel(const ClusterSnapshot &snapshot, const QList<ReplicationView> &copies,
                           QList<GuestView> guests)
    : m_snapshot(snapshot), m_kind(kindOf(snapshot)), m_copies(copies), m_guests(std::move(guests)),
      m_takeover(snapshot, copies)
{
    m_guests.removeIf([](const GuestView &guest) { return guest.hosts.isEmpty(); });
}

void FailureModel::setGuestOutcomes(Prediction &prediction, const Decide &decideFate) const
{
    for (qsizetype i = 0; i < m_guests.size(); ++i)
        decideFate(m_guests[i], prediction.guests[i]);
}

QList<Failure> FailureModel::single() const
{
    QList<Failure> all;
    QList<Failure> bmcs;
    bool disk = false;
    for (const NodeName &name : nodesOf(m_snapshot)) {
        const Machine &node = machineOf(m_snapshot, name);
        const QuorumState *quorum = freshFact(node, node.quorum);
        disk = disk || (quorum && quorumServerVotesOf(node, m_snapshot).value_or(0) > 0);
        if (isLost(node, m_snapshot))
            continue;
        all << Failure{FailureKind::Hang, name} << Failure{FailureKind::PowerLoss, name}
            << Failure{FailureKind::Network, name};
        if (m_kind.reliesOnBmcs(m_snapshot))
            bmcs << Failure{FailureKind::Bmc, name};
    }
    if (disk)
        all << Failure{FailureKind::QuorumDisk, {}};
    if (std::ranges::any_of(m_copies, isEitherSideConnected))
        all << Failure{FailureKind::ReplicationLink, {}};
    return all + bmcs;
}

LostParts FailureModel::lostPartsOf(const QList<Failure> &failures) const
{
    LostParts loss;
    for (const Failure &failure : failures) {
        const bool node
            = failure.kind == FailureKind::Hang || failure.kind == FailureKind::PowerLoss;
        if (node && !loss.nodes.contains(failure.node))
            loss.nodes << failure.node;
        if (failure.kind == FailureKind::Network)
            (hasRedundantLink(machineOf(m_snapshot, failure.node)) ? loss.withoutUserNetwork
                                                                   : loss.cutOff)
                << failure.node;
        if (failure.kind == FailureKind::Bmc)
            loss.bmcs << failure.node;
        loss.disk = loss.disk || failure.kind == FailureKind::QuorumDisk;
        loss.clusterLink = loss.clusterLink || failure.kind == FailureKind::ClusterLink;
        loss.link = loss.link || failure.kind == FailureKind::ReplicationLink;
    }
    loss.cutOff.removeIf([&](const NodeName &node) { return loss.nodes.contains(node); });
    const bool apart = loss.nodes.isEmpty() && loss.cutOff.size() > 1; // as after a switch failure
    loss.nodes << (apart ? QList<NodeName>() : loss.cutOff);
    loss.withoutUserNetwork.removeIf(
        [&](const NodeName &node) { return loss.nodes.contains(node); });
    loss.disk = loss.disk || (!loss.nodes.isEmpty() && !loss.withoutUserNetwork.isEmpty());
    return loss;
}

Prediction FailureModel::predict(const QList<Failure> &failures) const
{
    const LostParts loss = lostPartsOf(failures);
    Prediction prediction;
    prediction.failures = failures;
    const bool two = nodesOf(m_snapshot).size() == 2;
    for (const GuestView &guest : two ? m_guests : QList<GuestView>())
        prediction.guests << GuestFate{
            guest.id, longGuestName(guest.id, guest.name), Fate::GoesOn, {}, {}, guest.evidence};
    if (const Message advice = quorumNodeAdvice(m_snapshot); !advice.isEmpty())
        prediction.timeline << timelineEntry(VerdictState::Unknown, "", advice.source);
    else if (!two)
        prediction.timeline << timelineEntry(
            VerdictState::Unknown, "",
            QT_TRANSLATE_NOOP("Core", "predictions require a two-node cluster"));
    else if (loss.nodes.isEmpty())
        predictWithBothNodes(prediction, loss);
    else
        NodeLoss(m_snapshot, m_guests, m_takeover).predictNodeLoss(prediction, loss);
    prediction.state = VerdictState::Ok;
    for (const Consequence &line : prediction.timeline)
        prediction.state
            = rank(line.state) > rank(prediction.state) ? line.state : prediction.state;
    prediction.designRisk = prediction.designRisk && failures.size() == 1
        && prediction.state == VerdictState::Warning;
    return prediction;
}

// ---- failures in which both nodes stay up

void FailureModel::predictWithBothNodes(Prediction &prediction, const LostParts &loss) const
{
    if (loss.disk || !loss.cutOff.isEmpty())
        predictWithoutDisk(prediction, !loss.cutOff.isEmpty());
    else if (loss.clusterLink)
        predictClusterLinkLoss(prediction);
    if (!loss.withoutUserNetwork.isEmpty())
        predictClientNetworkLoss(prediction, loss.withoutUserNetwork);
    if (loss.link) {
        predictReplicationCut(prediction, m_guests, m_copies, m_takeover, m_snapshot);
        setGuestOutcomes(prediction, [&](const GuestView &guest, GuestFate &fate) {
            if (const std::optional<GuestFate> noDisk = m_takeover.effectOfLinkLossOn(guest)) {
                copyGuestOutcome(fate, *noDisk);
                prediction.designRisk = false;
            }
        });
    }
    for (const NodeName &node : loss.bmcs)
        prediction.timeline << timelineEntry(
            VerdictState::Ok, "rule 9",
            QT_TRANSLATE_NOOP("Core", "no outage, but %1 could not be fenced"), {node.text()});
    appendGuestOutcomes(prediction, {});
}

void FailureModel::predictClusterLinkLoss(Prediction &prediction) const
{
    if (bothKeepQuorumDisk(m_snapshot)) {
        predictMutualFencing(prediction, m_snapshot);
        if (const NodeName winner = m_kind.fenceRaceWinner(m_snapshot); !winner.isEmpty())
            prediction.timeline.last() = fenceRaceWinnerEntry(winner);
        prediction.timeline << fenceLoopEntry();
        return;
    }
    const char *const missing
        = QT_TRANSLATE_NOOP("Core", "the deciding vote could go to either node");
    prediction.timeline << timelineEntry(VerdictState::Unknown, "rule 2", missing);
    for (GuestFate &fate : prediction.guests)
        setGuestOutcome(fate, Fate::Unknown, "rule 2", missing);
}

// The nodes stay members, because corosync has another link between them.
void FailureModel::predictClientNetworkLoss(Prediction &prediction,
                                            const QList<NodeName> &nodes) const
{
    for (const NodeName &node : nodes)
        prediction.timeline << quorumEntryAfterLoss(node, {.disk = true}, m_snapshot);
    if (nodes.size() > 1) {
        // A switch that they share may carry the other link as well.
        const char *const missing
            = QT_TRANSLATE_NOOP("Core", "the other cluster link may also be affected");
        prediction.timeline << timelineEntry(VerdictState::Unknown, "rule 2", missing);
        for (GuestFate &guest : prediction.guests)
            setGuestOutcome(guest, Fate::Unknown, "rule 2", missing);
        return;
    }
    bool stranded = false;
    setGuestOutcomes(prediction, [&](const GuestView &guest, GuestFate &fate) {
        if (!guest.hosts.contains(nodes.first()))
            return;
        const std::optional<GuestFate> reaction = m_kind.outcomeAfterNetworkLoss(guest, m_snapshot);
        stranded = stranded || !reaction;
        if (reaction)
            copyGuestOutcome(fate, *reaction);
    });
    if (!stranded) {
        prediction.timeline << timelineEntry(
            VerdictState::Ok, "rule 2", QT_TRANSLATE_NOOP("Core", "the cluster uses another link"));
        return;
    }
    prediction.designRisk = std::ranges::all_of(prediction.timeline, [](const Consequence &line) {
        return line.state == VerdictState::Ok;
    });
    prediction.timeline << timelineEntry(
        VerdictState::Warning, "rule 2",
        QT_TRANSLATE_NOOP(
            "Core",
            "the cluster uses another link; services stay on %1, but users cannot reach them"),
        {nodes.first().text()});
}

// Counts each node's votes without the quorum disk and, if `apart`, without its peer.
void FailureModel::predictWithoutDisk(Prediction &prediction, bool apart) const
{
    QList<NodeName> quorate;
    for (const NodeName &node : nodesOf(m_snapshot)) {
        LostParts loss;
        loss.disk = true;
        if (apart)
            loss.nodes << peerOf(m_snapshot, node);
        const Consequence quorum = quorumEntryAfterLoss(node, loss, m_snapshot);
        prediction.timeline << quorum;
        if (quorum.state == VerdictState::Ok)
            quorate << node;
        if (quorum.state == VerdictState::Warning)
            prediction.timeline << m_kind.withoutQuorum(node);
        setGuestOutcomes(prediction, [&](const GuestView &guest, GuestFate &fate) {
            if (!guest.hosts.contains(node))
                return;
            if (quorum.state == VerdictState::Warning
                && m_kind.stopsWithoutQuorum(guest, m_snapshot))
                setGuestOutcome(fate, Fate::StaysDown, "rule 1",
                                QT_TRANSLATE_NOOP("Core", "down until quorum is restored"));
            else if (apart)
                setGuestOutcome(
                    fate, Fate::Unprotected, "rule 20",
                    QT_TRANSLATE_NOOP("Core", "running, but unreachable without a network"));
        });
    }
    if (!quorate.isEmpty() && m_kind.isQuorumServerHaMaster(m_snapshot))
        prediction.timeline << timelineEntry(
            VerdictState::Ok, "rule 19",
            QT_TRANSLATE_NOOP("Core",
                              "the quorum server is the HA master, so HA pauses for about 2 "
                              "minutes until a node replaces it"));
    if (apart && quorate.size() > 1)
        predictMutualFencing(prediction, m_snapshot);
}
} // namespace Core

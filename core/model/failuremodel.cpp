// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/failuremodel.h"

#include "core/model/freshfacts.h"
#include "core/model/membership.h"
#include "core/model/replicationcut.h"
#include "core/model/verdicts.h"
#include "core/model/votes.h"

#include <algorithm>
#include <utility>

namespace Core
{
namespace
{
Consequence lineOf(VerdictState state, const char *rule, const char *text,
                   const QList<Argument> &words = {}, const QList<EvidenceRef> &evidence = {})
{
    return {state, message(text, words), QString::fromLatin1(rule), evidence};
}

void change(GuestFate &guest, Fate fate, const char *rule, const char *why,
            const QList<Argument> &words = {})
{
    guest.fate = fate;
    guest.to = {};
    guest.rule = QString::fromLatin1(rule);
    guest.why = message(why, words);
}

// Of nodes that lose their users' network while corosync has another link between them. Whether a
// switch that all of them hang on carries that one, too, nobody tells.
Consequence afterNetworkCut(const QList<NodeName> &nodes)
{
    if (nodes.size() > 1)
        return lineOf(
            VerdictState::Unknown, "rule 2",
            QT_TRANSLATE_NOOP("Core", "whether the other link between the nodes goes with it"));
    return lineOf(VerdictState::Ok, "rule 2",
                  QT_TRANSLATE_NOOP("Core",
                                    "the cluster goes on over another link: what runs on %1 stays "
                                    "there, out of its users' reach"),
                  {nodes.first().text()});
}

// Guests that share their fate share a line, in the order of their numbers.
void tellGuests(Foretold &told, const std::optional<TimeRange> &restarted)
{
    QList<GuestFate> left = told.guests;
    left.removeIf([](const GuestFate &guest) { return guest.fate == Fate::GoesOn; });
    while (!left.isEmpty()) {
        const GuestFate first = left.first();
        QStringList names;
        Consequence line{stateOf(first.fate), {}, first.rule, {}};
        line.turn = Turn::Guests;
        left.removeIf([&](const GuestFate &guest) {
            if (guest.fate != first.fate || !(guest.why == first.why))
                return false;
            names << guest.name;
            line.guests << guest.id;
            addEvidence(line.evidence, guest.evidence);
            return true;
        });
        line.text
            = Message::tr("%1: %2", {names.join(QStringLiteral(", ")), MessageList{first.why}});
        if (first.fate == Fate::Restarts || first.fate == Fate::RestartsOnOldData)
            line.after = restarted;
        told.timeline << line;
    }
}
} // namespace

struct FailureModel::Loss {
    QList<NodeName> nodes;
    QList<NodeName> cutOff; // of the nodes: it lives, without its network
    QList<NodeName> unreached; // without it, too, but the cluster has another link
    QList<NodeName> bmcs;
    bool disk = false;
    bool link = false;
};

FailureModel::FailureModel(const ClusterSnapshot &snapshot, const QList<ReplicationView> &copies)
    : m_snapshot(snapshot), m_kind(kindOf(snapshot)), m_copies(copies),
      m_guests(guestsOf(snapshot)), m_takeover(snapshot, copies)
{
    m_guests.removeIf([](const GuestView &guest) { return guest.hosts.isEmpty(); });
}

void FailureModel::decide(Foretold &told, const Decide &one) const
{
    for (qsizetype i = 0; i < m_guests.size(); ++i)
        one(m_guests[i], told.guests[i]);
}

QList<Failure> FailureModel::single() const
{
    QList<Failure> all;
    QList<Failure> bmcs;
    bool disk = false;
    for (const NodeName &name : nodesOf(m_snapshot)) {
        const Machine &node = machineOf(m_snapshot, name);
        const QuorumState *quorum = freshFact(node, node.quorum);
        disk = disk || (quorum && quorum->quorumDeviceVotes.value_or(0) > 0);
        if (isLost(node, m_snapshot))
            continue;
        all << Failure{FailureKind::Hang, name} << Failure{FailureKind::PowerLoss, name}
            << Failure{FailureKind::Network, name};
        if (m_kind.fencesByBmc())
            bmcs << Failure{FailureKind::Bmc, name};
    }
    if (disk)
        all << Failure{FailureKind::QuorumDisk, {}};
    if (std::ranges::any_of(m_copies, replicates))
        all << Failure{FailureKind::ReplicationLink, {}};
    return all + bmcs;
}

Foretold FailureModel::foretell(const QList<Failure> &failures) const
{
    Loss loss;
    for (const Failure &failure : failures) {
        const bool node
            = failure.kind == FailureKind::Hang || failure.kind == FailureKind::PowerLoss;
        if (node && !loss.nodes.contains(failure.node))
            loss.nodes << failure.node;
        if (failure.kind == FailureKind::Network)
            (hasSpareLink(machineOf(m_snapshot, failure.node)) ? loss.unreached : loss.cutOff)
                << failure.node;
        if (failure.kind == FailureKind::Bmc)
            loss.bmcs << failure.node;
        loss.disk = loss.disk || failure.kind == FailureKind::QuorumDisk;
        loss.link = loss.link || failure.kind == FailureKind::ReplicationLink;
    }
    loss.cutOff.removeIf([&](const NodeName &node) { return loss.nodes.contains(node); });
    const bool apart = loss.nodes.isEmpty() && loss.cutOff.size() > 1; // as without their switch
    loss.nodes << (apart ? QList<NodeName>() : loss.cutOff);
    loss.unreached.removeIf([&](const NodeName &node) { return loss.nodes.contains(node); });
    loss.disk = loss.disk || (!loss.nodes.isEmpty() && !loss.unreached.isEmpty());
    Foretold told;
    told.failures = failures;
    const bool two = nodesOf(m_snapshot).size() == 2;
    for (const GuestView &guest : two ? m_guests : QList<GuestView>())
        told.guests << GuestFate{
            guest.id, longGuestName(guest.id, guest.name), Fate::GoesOn, {}, {}, guest.evidence};
    if (!two)
        told.timeline << lineOf(
            VerdictState::Unknown, "",
            QT_TRANSLATE_NOOP("Core", "what a cluster does that has not two nodes"));
    else if (loss.nodes.isEmpty())
        keepNodes(told, loss);
    else
        loseNode(told, loss);
    told.state = VerdictState::Ok;
    for (const Consequence &line : told.timeline)
        told.state = rank(line.state) > rank(told.state) ? line.state : told.state;
    return told;
}

// ---- a node is lost

// A line that is good when the node that stays is there, by its own word.
Consequence FailureModel::survivor(const NodeName &lost, const NodeName &stays) const
{
    const Machine &gone = machineOf(m_snapshot, lost);
    const Machine &left = machineOf(m_snapshot, stays);
    const QList<Argument> names{stays.text(), lost.text()};
    if (isOutsideCluster(left))
        return lineOf(VerdictState::Warning, "rule 20",
                      QT_TRANSLATE_NOOP("Core", "%1 is not in the cluster: nothing starts there"),
                      names, {left.quorum.evidence});
    if (!answers(left) && isDeniedByPeer(left, m_snapshot))
        return lineOf(VerdictState::Warning, "rule 20",
                      QT_TRANSLATE_NOOP("Core", "%1 is lost already: nobody takes over"), names,
                      {gone.members.evidence});
    for (const Machine *silent : {&left, &gone}) {
        if (!answers(*silent))
            return lineOf(VerdictState::Unknown, "rule 21",
                          QT_TRANSLATE_NOOP("Core", "how %1 is, which does not answer"),
                          {silent->name.text()});
    }
    if (!freshFact(gone, gone.running) && !freshFact(gone, gone.vms))
        return lineOf(VerdictState::Unknown, "rule 19",
                      QT_TRANSLATE_NOOP("Core", "which guests run on %1"), {lost.text()});
    return {};
}

Consequence FailureModel::votes(const NodeName &observer, const Loss &loss) const
{
    const Machine &machine = machineOf(m_snapshot, observer);
    const QList<EvidenceRef> evidence{machine.quorum.evidence, machine.members.evidence};
    const auto votes = answers(machine)
        ? votesLeft(observer, {loss.nodes.value(0), loss.disk}, m_snapshot)
        : std::nullopt;
    if (!votes)
        return lineOf(VerdictState::Unknown, "rule 2",
                      QT_TRANSLATE_NOOP("Core", "how many votes %1 would have"), {observer.text()},
                      evidence);
    const NodeName server = silentServer(m_snapshot);
    const auto alone = votesLeft(observer, {loss.nodes.value(0), true}, m_snapshot);
    if (!loss.disk && !server.isEmpty() && votes->left >= votes->needed && alone
        && alone->left < alone->needed)
        return lineOf(VerdictState::Unknown, "rule 22",
                      QT_TRANSLATE_NOOP("Core", "whether the vote of %1 lasts: it is silent"),
                      {server.text()}, evidence);
    const QList<Argument> words{observer.text(), qint64(votes->left), qint64(votes->needed)};
    if (votes->left >= votes->needed)
        return lineOf(VerdictState::Ok, "rule 2",
                      QT_TRANSLATE_NOOP("Core", "%1 keeps quorum (votes left: %2, needed: %3)"),
                      words, evidence);
    Consequence lost = lineOf(
        VerdictState::Warning, "rule 2",
        QT_TRANSLATE_NOOP("Core", "%1 loses quorum (votes left: %2, needed: %3)"), words, evidence);
    lost.turn = Turn::LosesQuorum;
    lost.node = observer;
    return lost;
}

// Nothing decides between two nodes that both have quorum and reach the other one's BMC.
void FailureModel::fenceEachOther(Foretold &told) const
{
    told.timeline << lineOf(
        VerdictState::Warning, "rule 20",
        QT_TRANSLATE_NOOP("Core",
                          "both nodes keep quorum and fence each other: the faster one lives"));
    for (GuestFate &fate : told.guests)
        change(fate, Fate::Unknown, "rule 20",
               QT_TRANSLATE_NOOP("Core", "which of the nodes lives"));
}

void FailureModel::loseNode(Foretold &told, const Loss &loss) const
{
    const NodeName lost = loss.nodes.first();
    const NodeName stays = peerOf(m_snapshot, lost);
    const std::optional<FailoverTimes> times = m_kind.times(m_snapshot);
    Consequence there = survivor(lost, stays);
    if (loss.nodes.size() > 1)
        there = lineOf(VerdictState::Warning, "rule 20",
                       QT_TRANSLATE_NOOP("Core", "no node is left"), {});
    if (there.state != VerdictState::Ok) {
        told.timeline << there;
        decide(told, [&](const GuestView &guest, GuestFate &fate) {
            if (there.state == VerdictState::Unknown)
                change(fate, Fate::Unknown, "rule 21", there.text.source, there.text.args);
            else if (loss.nodes.contains(guest.hosts.first()))
                change(fate, Fate::StaysDown, "rule 20",
                       QT_TRANSLATE_NOOP("Core", "down until somebody helps"));
        });
        if (there.state == VerdictState::Warning)
            tellGuests(told, {});
        return;
    }
    Consequence quorum = votes(stays, loss);
    quorum.after = times ? std::optional(times->noticed) : std::nullopt;
    told.timeline << quorum;
    if (quorum.state == VerdictState::Warning)
        return loseQuorum(told, lost, stays);
    if (!loss.cutOff.isEmpty()
        && votes(lost, {{stays}, {}, {}, {}, true}).state == VerdictState::Ok) {
        fenceEachOther(told);
        return tellGuests(told, {});
    }
    failOver(told, loss, stays);
}

void FailureModel::loseQuorum(Foretold &told, const NodeName &lost, const NodeName &stays) const
{
    told.timeline << m_kind.withoutQuorum(stays);
    decide(told, [&](const GuestView &guest, GuestFate &fate) {
        if (m_kind.stopsWithoutQuorum(guest, m_snapshot))
            change(fate, Fate::StaysDown, "rule 1",
                   QT_TRANSLATE_NOOP("Core", "down until there is quorum again"));
        else if (guest.hosts.contains(lost))
            change(fate, Fate::Unprotected, "rule 20",
                   QT_TRANSLATE_NOOP("Core", "not under HA, down until its node is back"));
    });
    tellGuests(told, {});
}

void FailureModel::failOver(Foretold &told, const Loss &loss, const NodeName &stays) const
{
    const NodeName lost = loss.nodes.first();
    const std::optional<FailoverTimes> times = m_kind.times(m_snapshot);
    Consequence fencing = m_kind.fencing(lost, loss.bmcs.contains(lost), stays, m_snapshot);
    if (times && fencing.state == VerdictState::Ok)
        fencing.after = times->noticed + times->fenced;
    fencing.node = lost;
    fencing.turn = fencing.state == VerdictState::Ok ? Turn::Fenced
        : fencing.state == VerdictState::Warning     ? Turn::NotFenced
                                                     : Turn::None;
    told.timeline << fencing;
    QList<int> moving;
    decide(told, [&](const GuestView &guest, GuestFate &fate) {
        if (guest.hosts.contains(lost)) {
            const GuestFate was = std::exchange(fate, m_kind.recovery(guest, stays, m_snapshot));
            fate.id = was.id;
            fate.name = was.name;
        }
        if (fate.fate == Fate::Restarts) {
            const QList<EvidenceRef> seen = fate.evidence;
            fate = m_takeover.fateOn(stays, guest, loss.link);
            fate.evidence = seen + fate.evidence;
        }
        if (fate.fate == Fate::Restarts || fate.fate == Fate::RestartsOnOldData) {
            moving << guest.id;
            fate.to = stays;
        }
        const bool protectedByHa = fate.fate != Fate::GoesOn && fate.fate != Fate::Unprotected;
        if (protectedByHa && fate.fate != Fate::StaysDown && fencing.state == VerdictState::Warning)
            change(fate, Fate::StaysDown, "rule 7",
                   QT_TRANSLATE_NOOP("Core", "down until %1 is known to be off"), {lost.text()});
        else if (fate.fate == Fate::Restarts && fencing.state == VerdictState::Unknown)
            change(fate, Fate::Unknown, "rule 7",
                   QT_TRANSLATE_NOOP("Core", "whether %1 can be fenced"), {lost.text()});
    });
    if (!moving.isEmpty())
        told.timeline << m_takeover.memoryFor(moving, stays);
    tellGuests(
        told, times ? std::optional(times->noticed + times->fenced + times->booted) : std::nullopt);
    // What becomes of a guest says more; the data of one that is stopped count all the same.
    const bool harmless = std::ranges::none_of(told.timeline, [](const Consequence &line) {
        return rank(line.state) > rank(VerdictState::Unknown);
    });
    if (const auto data = m_takeover.dataLeftOn(lost, stays); data && harmless)
        told.timeline << *data;
}

// ---- both nodes go on

void FailureModel::keepNodes(Foretold &told, const Loss &loss) const
{
    if (loss.disk || !loss.cutOff.isEmpty())
        countAlone(told, !loss.cutOff.isEmpty());
    for (const NodeName &node : loss.unreached)
        told.timeline << votes(node, {{}, {}, {}, {}, true});
    if (!loss.unreached.isEmpty())
        told.timeline << afterNetworkCut(loss.unreached);
    if (loss.unreached.size() > 1)
        for (GuestFate &guest : told.guests)
            change(guest, Fate::Unknown, "rule 2", told.timeline.last().text.source);
    if (loss.link)
        told.timeline << afterCut(m_guests, m_copies, m_takeover);
    for (const NodeName &node : loss.bmcs)
        told.timeline << lineOf(
            VerdictState::Ok, "rule 9",
            QT_TRANSLATE_NOOP("Core", "nothing stops, but nobody could fence %1"), {node.text()});
    tellGuests(told, {});
}

// Each node without the quorum disk; `apart`: without the other one, too.
void FailureModel::countAlone(Foretold &told, bool apart) const
{
    QList<NodeName> quorate;
    for (const NodeName &node : nodesOf(m_snapshot)) {
        Loss loss;
        loss.disk = true;
        if (apart)
            loss.nodes << peerOf(m_snapshot, node);
        const Consequence quorum = votes(node, loss);
        told.timeline << quorum;
        if (quorum.state == VerdictState::Ok)
            quorate << node;
        if (quorum.state == VerdictState::Warning)
            told.timeline << m_kind.withoutQuorum(node);
        decide(told, [&](const GuestView &guest, GuestFate &fate) {
            if (!guest.hosts.contains(node))
                return;
            if (quorum.state == VerdictState::Warning
                && m_kind.stopsWithoutQuorum(guest, m_snapshot))
                change(fate, Fate::StaysDown, "rule 1",
                       QT_TRANSLATE_NOOP("Core", "down until there is quorum again"));
            else if (apart)
                change(fate, Fate::Unprotected, "rule 20",
                       QT_TRANSLATE_NOOP("Core", "runs, out of reach without a network"));
        });
    }
    if (apart && quorate.size() > 1)
        fenceEachOther(told);
}
} // namespace Core

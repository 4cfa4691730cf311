// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/cardfacts.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/powerproof.h"
#include "core/model/prediction/clusterkind.h"
#include "core/monitor/subjectstates.h"
#include "core/stack/resourcetree.h"
#include "gui/base/words.h"
#include "gui/inspector/cardfooter.h"
#include "gui/inspector/pacemakerchips.h"

#include <QCoreApplication>

namespace Gui
{
namespace
{
struct CardText {
    Q_DECLARE_TR_FUNCTIONS(Gui::CardFacts)
};

QString capitalized(const QString &text)
{
    return text.left(1).toUpper() + text.mid(1);
}

QString formatTimeOrDate(const QDateTime &time, const ClusterSource &source)
{
    const bool today = time.toLocalTime().date() == source.now().toLocalTime().date();
    return today ? Words::clockMinutes(time) : Words::moment(time);
}

// ---- state

bool isUnreachable(const Core::Machine &machine)
{
    return machine.contact.state == Core::ContactState::Silent
        || machine.contact.state == Core::ContactState::Lost;
}

QString disconnectedText(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    switch (Core::commandedState(machine, snapshot)) {
    case Core::CommandedState::GoingDown:
        return CardText::tr("Shutting down");
    case Core::CommandedState::Off:
        return CardText::tr("Powered off");
    case Core::CommandedState::Booting:
        return CardText::tr("Booting");
    case Core::CommandedState::None:
        break;
    }
    if (Core::isConfirmedOff(machine, snapshot))
        return CardText::tr("Powered off");
    return isUnreachable(machine) ? CardText::tr("Unreachable")
                                  : capitalized(Words::contact(machine.contact));
}

QString cardStateText(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    if (!Core::isMachineReachable(machine))
        return disconnectedText(machine, snapshot);
    if (machine.kind == Core::MachineKind::QuorumServer)
        return CardText::tr("Online");
    const Core::QuorumState *quorum = Core::freshFact(machine, machine.quorum);
    if (!quorum)
        return CardText::tr("No %1 status").arg(Core::kindOf(snapshot).words().membership);
    if (quorum->membership != Core::MemberState::Member)
        return capitalized(Words::member(quorum->membership));
    return quorum->quorate ? CardText::tr("Online") : CardText::tr("No quorum");
}

// A power request from this console explains why the machine is unreachable.
QString unreachableSinceText(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot,
                             const ClusterSource &source)
{
    if (machine.order && Core::commandedState(machine, snapshot) != Core::CommandedState::None)
        return CardText::tr("Requested: %1").arg(formatTimeOrDate(machine.order->at, source));
    if (!isUnreachable(machine) || !machine.contact.since)
        return {};
    return CardText::tr("Last seen: %1").arg(formatTimeOrDate(*machine.contact.since, source));
}

QStringList haLines(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    const Core::ClusterKind &kind = Core::kindOf(snapshot);
    const QString maintenance = maintenanceStateText(machine.name, snapshot);
    if (Core::isMachineReachable(machine) && !maintenance.isEmpty())
        return {maintenance};
    const Core::HaStatus *ha = Core::freshFact(machine, machine.ha);
    if (ha && !ha->managerResponds)
        return {CardText::tr("%1 is not responding").arg(kind.words().haManager)};
    return {};
}

// ---- membership as the other nodes report it

QString peerMembershipText(const Core::Machine &observer, const Core::NodeName &of)
{
    const Core::Members *members = Core::freshFact(observer, observer.members);
    for (const Core::Member &member : members ? *members : Core::Members()) {
        if (member.name == of)
            return CardText::tr("%1 reports: %2")
                .arg(observer.name.text(), Words::member(member.state));
    }
    return {};
}

bool isQuorumViewDisputed(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    const Core::QuorumState *localQuorum = Core::freshFact(machine, machine.quorum);
    for (const Core::Machine &other : snapshot.machines) {
        const Core::Members *members = Core::freshFact(other, other.members);
        for (const Core::Member &member : members ? *members : Core::Members()) {
            if (localQuorum && member.name == machine.name
                && member.state != localQuorum->membership)
                return true;
        }
    }
    return false;
}

QStringList peerMembershipLines(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    QStringList views;
    if (Core::isMachineReachable(machine) && !isQuorumViewDisputed(machine, snapshot))
        return views;
    for (const Core::Machine &other : snapshot.machines) {
        if (other.name != machine.name && other.kind == Core::MachineKind::Node)
            views << peerMembershipText(other, machine.name);
    }
    views.removeAll(QString());
    if (!views.isEmpty() && isQuorumViewDisputed(machine, snapshot))
        views.prepend(CardText::tr("%1 reports: %2")
                          .arg(machine.name.text(), cardStateText(machine, snapshot)));
    return views;
}

// ---- quorum server

QString quorumText(const Core::QuorumState &quorum)
{
    return (quorum.quorate
                ? CardText::tr("Quorate, %1 of %n vote(s)", nullptr, quorum.expectedVotes)
                : CardText::tr("No quorum, %1 of %n vote(s)", nullptr, quorum.expectedVotes))
        .arg(quorum.totalVotes);
}

// One line if the nodes agree, otherwise one per node.
QStringList quorumStatusLines(const Core::ClusterSnapshot &snapshot)
{
    QStringList texts;
    QStringList lines;
    for (const auto &node : Core::reportsOfFact(snapshot, &Core::Machine::quorum)) {
        texts << quorumText(node.reported);
        lines << CardText::tr("%1: %2").arg(node.machine.name.text(), texts.last());
    }
    texts.removeDuplicates();
    return texts.size() == 1 ? texts : lines;
}

// ---- guests

QString riskNote(const Core::Problem &problem)
{
    if (problem.verdict == Core::VerdictKind::Failover)
        return CardText::tr("failover at risk");
    return problem.verdict == Core::VerdictKind::Data ? CardText::tr("data at risk")
                                                      : CardText::tr("to check");
}

QString chipNote(const Core::GuestView &guest, const ClusterView &view,
                 const Core::SubjectStates &states)
{
    if (!guest.movingTo.isEmpty())
        return guestPlacementText(guest, states);
    if (states.isDownWithNode(guest))
        return CardText::tr("down");
    if (Core::runsTwice(guest))
        return CardText::tr("running twice");
    if (guest.ownerLost || guest.mayRunTwice)
        return CardText::tr("unknown");
    if (guest.isSuspended)
        return Words::guest(guest);
    if (guest.service && guest.service->frozen
        && guest.service->state != Core::ServiceState::Failed)
        return CardText::tr("frozen");
    if (guest.service && guest.service->state != Core::ServiceState::Started)
        return Core::word(*guest.service);
    if (guest.state != Core::GuestState::Running)
        return Words::guest(guest);
    if (const Core::Problem *problem = states.worstProblemOf(guest))
        return riskNote(*problem);
    if (const Core::GuestHome *home = homeOfDisplacedGuest(view, guest))
        return CardText::tr("from %1").arg(home->node.text());
    return {};
}

// For a chip that is too narrow for its note; empty if there is no shorter form.
QString briefChipNote(const Core::GuestView &guest, const QString &note,
                      const Core::SubjectStates &states)
{
    if (!guest.movingTo.isEmpty())
        return QStringLiteral("→ ") + guest.movingTo.text();
    const Core::Problem *problem = states.worstProblemOf(guest);
    return problem && note == riskNote(*problem) ? CardText::tr("at risk") : QString();
}

// A migrating guest stays on its source node until it has arrived.
bool isShownOn(const Core::GuestView &guest, const Core::NodeName &node, const ClusterView &view)
{
    if (guest.hosts.size() > 1 && node == guest.movingTo)
        return false;
    if (!guest.hosts.isEmpty())
        return guest.hosts.contains(node);
    if (!guest.home.isEmpty())
        return guest.home == node;
    // Pacemaker reports no node for a stopped resource.
    const Core::NodeName withGroup = Core::nodeOfGroup(guest.id, *view.snapshot);
    return node == (withGroup.isEmpty() ? view.homes.value(guest.id).now : withGroup);
}

QList<ChipFacts> guestChipsOnNode(const Core::NodeName &node, const ClusterView &view,
                                  const Core::SubjectStates &states)
{
    QList<ChipFacts> chips;
    for (const Core::GuestView &guest : view.guests) {
        if (!isShownOn(guest, node, view))
            continue;
        const bool migrating = !guest.movingTo.isEmpty();
        const Tone tone = states.toneOfGuest(guest);
        const bool isDown
            = states.isDownWithNode(guest) || (guest.hosts.isEmpty() && tone == Tone::Bad);
        const QString note = chipNote(guest, view, states);
        chips << ChipFacts{.id = guest.id,
                           .text = Core::longGuestName(guest.id, guest.name),
                           .note = note,
                           .brief = briefChipNote(guest, note, states),
                           .highlyAvailable = guest.highlyAvailable,
                           .tone = tone,
                           .migrating = migrating,
                           .isDown = isDown};
    }
    return withGroupsAndClones(chips, node, *view.snapshot);
}

// The card's state and its other lines already describe these problems.
bool isEvidentOnCard(const Core::Problem &problem)
{
    using enum Core::ProblemKind;
    return Core::isNodeProblem(problem.kind) || problem.kind == NodeMaintenance
        || problem.kind == QuorumLost || problem.kind == QuorumServerLost;
}
} // namespace

QString guestPlacementText(const Core::GuestView &guest, const Core::SubjectStates &states)
{
    if (states.isDownWithNode(guest))
        return CardText::tr("down");
    if (!guest.movingTo.isEmpty())
        return Words::joined({CardText::tr("migrating to %1").arg(guest.movingTo.text()),
                              guest.moved ? Words::percent(*guest.moved * 100) : QString()});
    if (guest.mayRunTwice)
        return CardText::tr("unknown");
    if (guest.hosts.size() > 1)
        return CardText::tr("running twice: %1").arg(Words::machines(guest.hosts));
    if (guest.state == Core::GuestState::Running && !guest.isSuspended)
        return CardText::tr("running on %1").arg(guest.hosts.value(0).text());
    if (guest.ownerLost)
        return CardText::tr("unknown: its node is unreachable");
    return Words::guest(guest);
}

QString maintenanceStateText(const Core::NodeName &node, const Core::ClusterSnapshot &snapshot)
{
    const Core::ClusterKind &kind = Core::kindOf(snapshot);
    if (!kind.isInMaintenance(node, snapshot))
        return {};
    return kind.isInStandby(node, snapshot) ? CardText::tr("In standby")
                                            : CardText::tr("In maintenance");
}

QStringList powerReadings(const Core::Machine &machine, const ClusterSource &source)
{
    QStringList readings;
    for (auto reading = machine.bmc.cbegin(); reading != machine.bmc.cend(); ++reading) {
        const auto age = source.age(reading->evidence);
        readings << Words::joined({Words::power(*reading), Words::observer(reading.key()),
                                   age ? Words::ago(*age) : QString()});
    }
    return readings;
}

CardFacts cardFacts(const Core::Machine &machine, const ClusterView &view,
                    const ClusterSource &source)
{
    const Core::ClusterSnapshot &snapshot = *view.snapshot;
    const Core::SubjectStates states(view);
    CardFacts facts;
    facts.name = machine.name;
    facts.kind = machine.kind;
    facts.tone = states.hasGoneSilent(machine) ? Tone::Bad : states.toneOfMachine(machine);
    const bool isLost = states.lossOf(machine) && !Core::isConfirmedOff(machine, snapshot);
    facts.word = isLost ? CardText::tr("Lost") : cardStateText(machine, snapshot);
    if (states.isRestarting(machine))
        facts.word = CardText::tr("Restarting");
    facts.stale = !Core::isMachineReachable(machine);
    if (const QString since = unreachableSinceText(machine, snapshot, source); !since.isEmpty())
        facts.lines << since;
    else if (facts.stale && machine.contact.error)
        facts.reason = Core::rendered(machine.contact.error->what);
    if (machine.kind == Core::MachineKind::QuorumServer) {
        facts.title = CardText::tr("Quorum server");
        facts.views = quorumStatusLines(snapshot);
    } else {
        facts.title = machine.name.text();
        facts.lines << haLines(machine, snapshot);
        facts.views = peerMembershipLines(machine, snapshot);
        facts.chips = guestChipsOnNode(machine.name, view, states);
    }
    const Core::Problem *problem = states.worstProblemOf(machineSubject(machine.name));
    if (problem && !isEvidentOnCard(*problem))
        facts.lines << Core::rendered(problem->title);
    fillCardFooter(facts, machine, snapshot, source);
    return facts;
}

QList<CardFacts> allCards(const ClusterView &view, const ClusterSource &source)
{
    QList<CardFacts> cards;
    for (const auto kind : {Core::MachineKind::QuorumServer, Core::MachineKind::Node}) {
        for (const Core::Machine &machine : view.snapshot->machines) {
            if (machine.kind == kind)
                cards << cardFacts(machine, view, source);
        }
    }
    return cards;
}
} // namespace Gui

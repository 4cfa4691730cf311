// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/cardfacts.h"

#include "core/model/clusterkind.h"
#include "core/model/freshfacts.h"
#include "core/model/powerproof.h"
#include "gui/base/words.h"

#include <QCoreApplication>

namespace Gui
{
namespace
{
struct CardText {
    Q_DECLARE_TR_FUNCTIONS(Gui::CardFacts)
};

QString votesText(int votes)
{
    return CardText::tr("%n vote(s)", nullptr, votes);
}

// ---- the machine's own word

// What a person here did to its power explains why it does not answer: in a word, and with its
// time.
std::pair<QString, QString> ordered(const Core::Machine &machine,
                                    const Core::ClusterSnapshot &snapshot)
{
    const QString time = machine.order ? Words::clockMinutes(machine.order->at) : QString();
    switch (Core::orderedState(machine, snapshot)) {
    case Core::OrderedState::None:
        return {};
    case Core::OrderedState::GoingDown:
        return {CardText::tr("shutting down"), CardText::tr("shut down by you, %1").arg(time)};
    case Core::OrderedState::Off:
        return {CardText::tr("off"), CardText::tr("powered off by you, %1").arg(time)};
    case Core::OrderedState::Booting:
        return {CardText::tr("booting"), CardText::tr("started by you, %1").arg(time)};
    }
    return {};
}

QString ownWord(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    const Core::QuorumState *quorum = Core::freshFact(machine, machine.quorum);
    const QString order = ordered(machine, snapshot).first;
    if (!Core::answers(machine))
        return order.isEmpty() ? Words::contact(machine.contact) : order;
    if (machine.kind == Core::MachineKind::QuorumServer)
        return CardText::tr("online");
    if (!quorum)
        return CardText::tr("%1 does not answer").arg(Core::kindOf(snapshot).words().membership);
    if (quorum->membership == Core::MemberState::Member && !quorum->quorate)
        return CardText::tr("no quorum");
    return Words::member(quorum->membership);
}

QString since(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    if (const QString order = ordered(machine, snapshot).second; !order.isEmpty())
        return order;
    if (Core::answers(machine) || !machine.contact.since)
        return {};
    const bool silent = machine.contact.state == Core::ContactState::Silent
        || machine.contact.state == Core::ContactState::Lost;
    return silent ? CardText::tr("not answering since %1").arg(Words::clock(*machine.contact.since))
                  : QString();
}

QString seenText(const Core::Machine &machine, const ClusterSource &source)
{
    const QDateTime last = source.path(machine.name).lastByte;
    if (!last.isValid())
        return {};
    return Words::seen(std::chrono::milliseconds(std::max<qint64>(0, last.msecsTo(source.now()))));
}

QString uptimeText(const Core::Machine &machine)
{
    return machine.uptime.value && machine.uptime.value->up.count() > 0 ? CardText::tr("up %1").arg(
               Core::durationText(std::chrono::milliseconds(machine.uptime.value->up)))
                                                                        : QString();
}

QString haText(const Core::Machine &machine, const Core::ClusterWords &words)
{
    if (!machine.ha.value)
        return {};
    return machine.ha.value->managerAnswers ? words.haManager
                                            : CardText::tr("no %1").arg(words.haManager);
}

// Not every kind tells which one it runs.
QString versionText(const Core::Machine &machine, const Core::ClusterWords &words)
{
    const int running = machine.quorum.value ? machine.quorum.value->configVersion : 0;
    const Core::ClusterConfig file = machine.configuration.value.value_or(Core::ClusterConfig());
    const int version = running > 0 ? running : int(file.version.value_or(0));
    return version > 0 ? CardText::tr("%1 v%2").arg(words.configuration).arg(version) : QString();
}

// Why a machine that was never heard cannot be asked.
QString reasonOf(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    const bool told = Core::answers(machine) || !since(machine, snapshot).isEmpty();
    return told || !machine.contact.error ? QString() : Core::rendered(machine.contact.error->what);
}

QStringList nodeLines(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot,
                      const ClusterSource &source)
{
    const Core::ClusterWords words = Core::kindOf(snapshot).words();
    const auto votes = machine.quorum.value ? machine.quorum.value->nodeVotes : std::nullopt;
    const QString first = Core::answers(machine)
        ? Words::joined({Core::kindOf(snapshot).isInMaintenance(machine.name, snapshot)
                             ? CardText::tr("in maintenance")
                             : uptimeText(machine),
                         seenText(machine, source)})
        : since(machine, snapshot);
    return {first,
            Words::joined({votes ? votesText(*votes) : QString(), haText(machine, words),
                           versionText(machine, words)})};
}

// ---- what others say

QString peerView(const Core::Machine &observer, const Core::NodeName &of)
{
    const Core::Members *members = Core::freshFact(observer, observer.members);
    for (const Core::Member &member : members ? *members : Core::Members()) {
        if (member.name == of)
            return CardText::tr("%1 says: %2")
                .arg(observer.name.text(), Words::member(member.state));
    }
    return {};
}

bool contradicted(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    const Core::QuorumState *own = Core::freshFact(machine, machine.quorum);
    for (const Core::Machine &other : snapshot.machines) {
        const Core::Members *members = Core::freshFact(other, other.members);
        for (const Core::Member &member : members ? *members : Core::Members()) {
            if (own && member.name == machine.name && member.state != own->membership)
                return true;
        }
    }
    return false;
}

QStringList peerViews(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    QStringList views;
    if (Core::answers(machine) && !contradicted(machine, snapshot))
        return views;
    for (const Core::Machine &other : snapshot.machines) {
        if (other.name != machine.name && other.kind == Core::MachineKind::Node)
            views << peerView(other, machine.name);
    }
    views.removeAll(QString());
    if (!views.isEmpty() && contradicted(machine, snapshot))
        views.prepend(
            CardText::tr("%1 says: %2").arg(machine.name.text(), ownWord(machine, snapshot)));
    return views;
}

// ---- the quorum server

QString diskText(const Core::ClusterSnapshot &snapshot)
{
    if (snapshot.configuration && snapshot.configuration->quorumServer)
        return Words::joined({snapshot.configuration->quorumServer->host,
                              snapshot.configuration->quorumServer->algorithm});
    if (!snapshot.configuration || !snapshot.configuration->quorumDisk)
        return {};
    const Core::QuorumDisk &disk = *snapshot.configuration->quorumDisk;
    const QString beat = disk.tko && disk.interval
        ? CardText::tr("tko %1 × %2 s").arg(*disk.tko).arg(*disk.interval)
        : QString();
    return Words::joined({disk.label, disk.device, beat});
}

QString quorumText(const Core::QuorumState &quorum)
{
    return quorum.quorate
        ? CardText::tr("quorate, %1 of %n vote(s)", nullptr, quorum.expectedVotes)
              .arg(quorum.totalVotes)
        : CardText::tr("no quorum, %1 of %n vote(s)", nullptr, quorum.expectedVotes)
              .arg(quorum.totalVotes);
}

// One line when the nodes agree, a line a node when they do not.
QStringList quorumViews(const Core::ClusterSnapshot &snapshot)
{
    QStringList texts;
    QStringList lines;
    for (const Core::Machine &machine : snapshot.machines) {
        const Core::QuorumState *quorum = Core::freshFact(machine, machine.quorum);
        if (!quorum)
            continue;
        const int votes = quorum->quorumDeviceVotes.value_or(0);
        const QString text = Words::joined({votesText(votes), quorumText(*quorum)});
        texts << text;
        lines << CardText::tr("%1 says: %2").arg(machine.name.text(), text);
    }
    texts.removeDuplicates();
    return texts.size() == 1 ? texts : lines;
}

// ---- BMC

Tone bmcTone(const Core::Observed<Core::BmcState> &view)
{
    if (!view.known())
        return Tone::Unknown;
    return view.value->power == Core::PowerState::On ? Tone::Ok
        : view.value->power == Core::PowerState::Off ? Tone::Bad
                                                     : Tone::Unknown;
}

void takeBmc(CardFacts &facts, const Core::Machine &machine, const ClusterSource &source)
{
    QStringList words; // one where all who asked were told the same
    for (auto it = machine.bmc.cbegin(); it != machine.bmc.cend(); ++it) {
        const QString text = Words::power(*it);
        const bool alone
            = std::all_of(machine.bmc.cbegin(), machine.bmc.cend(),
                          [&](const auto &view) { return Words::power(view) == text; });
        const QString word
            = alone ? text : CardText::tr("%1 (%2)").arg(text, Words::observer(it.key()));
        if (!words.contains(word))
            words << word;
        facts.bmcTone
            = it == machine.bmc.cbegin() ? bmcTone(*it) : worse(facts.bmcTone, bmcTone(*it));
    }
    if (words.isEmpty())
        return;
    const auto age = source.age(machine.bmc.first().evidence);
    const QString told = words.join(QStringLiteral(", "));
    const bool known = std::all_of(machine.bmc.cbegin(), machine.bmc.cend(),
                                   [](const auto &view) { return view.known(); });
    facts.bmc = known && age
        ? CardText::tr("Power %1 (BMC, %2)").arg(told, Words::ago(*age))
        : CardText::tr("BMC: %1").arg(Words::joined({told, age ? Words::ago(*age) : QString()}));
}

// ---- guests

QString chipNote(const Core::GuestView &guest, const ClusterView &view)
{
    if (!guest.movingTo.isEmpty())
        return guestWord(guest);
    if (Core::runsTwice(guest))
        return CardText::tr("runs twice");
    if (guest.ownerLost)
        return CardText::tr("owner lost");
    if (guest.service && guest.service->frozen)
        return CardText::tr("frozen");
    const bool plain = guest.state == Core::GuestState::Running;
    if (guest.service && guest.service->state != Core::ServiceState::Started)
        return Core::word(*guest.service);
    if (plain && awayOf(view, guest))
        return CardText::tr("away from home");
    if (plain && guest.service && guest.service->since)
        return CardText::tr("since %1").arg(Words::clockMinutes(*guest.service->since));
    return plain ? QString() : Words::guest(guest.state);
}

// One that is being moved runs where it was until it has arrived.
bool standsOn(const Core::GuestView &guest, const Core::NodeName &node)
{
    if (guest.hosts.size() > 1 && node == guest.movingTo)
        return false;
    return guest.hosts.isEmpty() ? guest.home == node : guest.hosts.contains(node);
}

QList<ChipFacts> chipsOn(const Core::NodeName &node, const ClusterView &view)
{
    QList<ChipFacts> chips;
    for (const Core::GuestView &guest : view.guests) {
        if (!standsOn(guest, node))
            continue;
        const QString text = Core::longGuestName(guest.id, guest.name);
        const bool since = guest.service && guest.service->since && guestTone(guest) == Tone::Ok;
        const QString brief = !guest.movingTo.isEmpty()
            ? QStringLiteral("→ ") + guest.movingTo.text()
            : since && awayOf(view, guest) ? CardText::tr("away")
            : since                        ? Words::clockMinutes(*guest.service->since)
                                           : QString();
        chips << ChipFacts{
            guest.id, text, chipNote(guest, view), brief, guest.highlyAvailable, guestTone(guest)};
    }
    return chips;
}
} // namespace

QString guestWord(const Core::GuestView &guest)
{
    if (!guest.movingTo.isEmpty())
        return Words::joined({CardText::tr("moving to %1").arg(guest.movingTo.text()),
                              guest.moved ? Words::percent(*guest.moved * 100) : QString()});
    if (guest.hosts.size() > 1)
        return CardText::tr("runs twice: %1").arg(Words::machines(guest.hosts));
    if (guest.state == Core::GuestState::Running)
        return CardText::tr("runs on %1").arg(guest.hosts.value(0).text());
    if (guest.ownerLost)
        return CardText::tr("not known, its owner does not answer");
    return Words::guest(guest.state);
}

CardFacts cardFacts(const Core::Machine &machine, const ClusterView &view,
                    const ClusterSource &source)
{
    CardFacts facts;
    facts.name = machine.name;
    facts.kind = machine.kind;
    facts.tone = toneOf(Core::stateOf(machine, *view.snapshot));
    facts.word = ownWord(machine, *view.snapshot);
    facts.stale = !Core::answers(machine);
    facts.reason = reasonOf(machine, *view.snapshot);
    if (machine.kind == Core::MachineKind::QuorumServer) {
        facts.title = CardText::tr("Quorum server");
        facts.lines << diskText(*view.snapshot) << since(machine, *view.snapshot);
        facts.views = quorumViews(*view.snapshot);
    } else {
        facts.title = machine.name.text();
        facts.lines = nodeLines(machine, *view.snapshot, source);
        facts.views = peerViews(machine, *view.snapshot);
        facts.chips = chipsOn(machine.name, view);
    }
    facts.lines.removeAll(QString());
    takeBmc(facts, machine, source);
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

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/snapshotdiff.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/guestindex.h"
#include "core/model/prediction/clusterkind.h"

#include <array>

namespace Core
{
namespace
{
using Events = QList<Event>;

// One machine in two successive snapshots.
struct Change {
    const Machine &before;
    const Machine &after;
    Events &events;

    // %1 is the machine; `more` holds the remaining arguments.
    void add(EventKind kind, VerdictState severity, const char *text,
             const QList<Argument> &more = {}, const EvidenceRef &evidence = {},
             const QString &subject = {}) const
    {
        const Message eventText = message(text, QList<Argument>{after.name.text()} + more);
        events << Event{kind, severity, after.name, subject, eventText, evidence};
    }
};

void addContactEvents(const Change &change)
{
    const Contact &now = change.after.contact;
    const ContactState old = change.before.contact.state;
    if (old == now.state)
        return;
    if (now.state == ContactState::Connected)
        change.add(EventKind::Contact, VerdictState::Ok,
                   QT_TRANSLATE_NOOP("Core", "%1 is reachable"));
    else if (now.state == ContactState::Refused)
        change.add(EventKind::Contact, VerdictState::Bad,
                   QT_TRANSLATE_NOOP("Core", "%1: login refused"));
    else if (old == ContactState::Connected)
        change.add(EventKind::Contact, VerdictState::Unknown,
                   QT_TRANSLATE_NOOP("Core", "%1 unreachable since %2"),
                   {now.since.value_or(QDateTime())});
}

constexpr std::array powerTexts{QT_TRANSLATE_NOOP("Core", "%1: BMC reports no power state"),
                                QT_TRANSLATE_NOOP("Core", "%1: BMC reports power off"),
                                QT_TRANSLATE_NOOP("Core", "%1: BMC reports power on"),
                                QT_TRANSLATE_NOOP("Core", "%1: BMC reports a power cycle")};
static_assert(powerTexts.size() == size_t(PowerState::Cycling) + 1);

void addPowerEvents(const Change &change)
{
    const Views<BmcState> &views = change.after.bmc;
    for (auto view = views.cbegin(); view != views.cend(); ++view) {
        const Observed<BmcState> old = change.before.bmc.value(view.key());
        if (!old.value)
            continue;
        if (view->known() && old.value->power != view->value->power)
            change.add(EventKind::Power,
                       view->value->power == PowerState::On ? VerdictState::Ok : VerdictState::Bad,
                       powerTexts[size_t(view->value->power)], {}, view->evidence);
        else if (view->error && !old.error)
            change.add(EventKind::Power, VerdictState::Unknown,
                       QT_TRANSLATE_NOOP("Core", "the BMC of %1 stopped responding"), {},
                       view->evidence);
    }
}

void addQuorumEvents(const Change &change)
{
    if (!change.before.quorum.value || !change.after.quorum.known())
        return;
    const QuorumState &old = *change.before.quorum.value;
    const QuorumState &now = *change.after.quorum.value;
    const EvidenceRef &evidence = change.after.quorum.evidence;
    if (old.quorate != now.quorate)
        change.add(EventKind::Quorum, now.quorate ? VerdictState::Ok : VerdictState::Bad,
                   now.quorate ? QT_TRANSLATE_NOOP("Core", "%1 has quorum again")
                               : QT_TRANSLATE_NOOP("Core", "quorum lost on %1"),
                   {}, evidence);
    // With master_wins, every node but the master reports zero votes. That is not a loss.
    const bool counts = now.quorumDeviceVotes.has_value();
    if (old.quorumDeviceVotes.has_value() != counts)
        change.add(EventKind::Quorum, counts ? VerdictState::Ok : VerdictState::Warning,
                   counts ? QT_TRANSLATE_NOOP("Core", "%1 has the quorum disk vote")
                          : QT_TRANSLATE_NOOP("Core", "%1 lost the quorum disk vote"),
                   {}, evidence);
    if (old.configVersion != now.configVersion)
        change.add(EventKind::Configuration, VerdictState::Ok,
                   QT_TRANSLATE_NOOP("Core", "%1 runs configuration version %2"),
                   {qint64(now.configVersion)}, evidence);
}

void addMemberEvents(const Change &change)
{
    if (!change.before.members.value || !change.after.members.known())
        return;
    for (const Member &now : *change.after.members.value) {
        const Member *old = firstWith(*change.before.members.value, &Member::name, now.name);
        if (!old || now.id == 0 || old->state == now.state)
            continue;
        const bool joined = now.state == MemberState::Member;
        change.add(EventKind::Membership, joined ? VerdictState::Ok : VerdictState::Bad,
                   joined ? QT_TRANSLATE_NOOP("Core", "%1 sees %2 in the cluster")
                          : QT_TRANSLATE_NOOP("Core", "%1 no longer sees %2 in the cluster"),
                   {now.name.text()}, change.after.members.evidence, now.name.text());
    }
}

QString nodeNameForId(int id, const Machine &observer)
{
    const Members members = observer.members.value.value_or(Members());
    const Member *member = firstWith(members, &Member::id, id);
    return member ? member->name.text() : QString::number(id);
}

void addFenceEvents(const Change &change)
{
    if (!change.before.fenceDomain.value || !change.after.fenceDomain.known())
        return;
    const int old = change.before.fenceDomain.value->victimNow;
    const int now = change.after.fenceDomain.value->victimNow;
    if (old != now)
        change.add(EventKind::Fencing, now != 0 ? VerdictState::Bad : VerdictState::Ok,
                   now != 0 ? QT_TRANSLATE_NOOP("Core", "%1 is fencing %2")
                            : QT_TRANSLATE_NOOP("Core", "%1 is no longer fencing %2"),
                   {nodeNameForId(now != 0 ? now : old, change.after)},
                   change.after.fenceDomain.evidence);
}

QString drbdStateSummary(const DrbdResource &resource)
{
    const DrbdPeer peer = resource.peers.value(0);
    return QStringLiteral("%1 %2/%3 %4/%5")
        .arg(word(peer.connection), word(resource.role), word(peer.role), word(resource.disk),
             word(peer.disk));
}

VerdictState drbdSeverity(const DrbdResource &resource)
{
    const DrbdPeer peer = resource.peers.value(0);
    if (resource.disk == DiskState::Diskless || resource.disk == DiskState::Failed
        || peer.connection == DrbdConnection::StandAlone)
        return VerdictState::Bad;
    const bool whole = peer.connection == DrbdConnection::Connected
        && resource.disk == DiskState::UpToDate && peer.disk == DiskState::UpToDate;
    return whole ? VerdictState::Ok : VerdictState::Warning;
}

void addDrbdEvents(const Change &change)
{
    if (!change.before.drbd.value || !change.after.drbd.known())
        return;
    for (const DrbdResource &now : change.after.drbd.value->resources) {
        const DrbdResource *old
            = firstWith(change.before.drbd.value->resources, &DrbdResource::minor, now.minor);
        if (!old || drbdStateSummary(*old) == drbdStateSummary(now))
            continue;
        const QString name = now.name.isEmpty() ? nameOf(now).text() : now.name.text();
        const NodeName &node = change.after.name;
        change.events << Event{
            EventKind::Replication,
            drbdSeverity(now),
            node,
            name,
            Message::tr("%1 on %2: %3", {name, node.text(), drbdStateSummary(now)}),
            change.after.drbd.evidence};
    }
}

Event guestEvent(const GuestView &guest)
{
    const NodeName where = guest.hosts.value(0);
    const auto event = [&](VerdictState severity, const char *text, const QString &place) {
        QList<Argument> eventText{shortGuestName(guest.id, guest.name)};
        if (!place.isEmpty())
            eventText << place;
        return Event{EventKind::Guest,
                     severity,
                     where,
                     QString::number(guest.id),
                     message(text, eventText),
                     guest.evidence.value(0)};
    };
    if (!guest.movingTo.isEmpty())
        return event(VerdictState::Ok, QT_TRANSLATE_NOOP("Core", "guest %1 is moving to %2"),
                     guest.movingTo.text());
    if (guest.hosts.size() > 1) {
        QStringList hosts;
        for (const NodeName &host : guest.hosts)
            hosts << host.text();
        return event(VerdictState::Bad, QT_TRANSLATE_NOOP("Core", "guest %1 is now running on %2"),
                     hosts.join(QStringLiteral(", ")));
    }
    if (guest.state == GuestState::IoError)
        return event(
            VerdictState::Bad,
            QT_TRANSLATE_NOOP("Core", "guest %1 is paused on %2: its disk reported an error"),
            where.text());
    if (guest.state == GuestState::Paused)
        return event(shouldRun(guest) ? VerdictState::Bad : VerdictState::Warning,
                     QT_TRANSLATE_NOOP("Core", "guest %1 is paused on %2"), where.text());
    if (guest.hosts.size() == 1)
        return event(VerdictState::Ok, QT_TRANSLATE_NOOP("Core", "guest %1 is running on %2"),
                     where.text());
    if (guest.state == GuestState::Stopped)
        return event(guest.highlyAvailable ? VerdictState::Bad : VerdictState::Warning,
                     QT_TRANSLATE_NOOP("Core", "guest %1 is not running on any node"), {});
    return event(VerdictState::Unknown,
                 QT_TRANSLATE_NOOP("Core", "the state of guest %1 is unknown"), {});
}

void addServiceEvent(Events &events, const GuestView &before, const GuestView &after,
                     const QString &manager)
{
    if (!before.service || !after.service || before.service->state == after.service->state)
        return;
    const ServiceState state = after.service->state;
    const bool isHealthyState = state == ServiceState::Started || state == ServiceState::Migrating;
    const VerdictState severity = isHealthyState ? VerdictState::Ok
        : state == ServiceState::Failed          ? VerdictState::Bad
                                                 : VerdictState::Warning;
    events << Event{EventKind::Service,
                    severity,
                    after.service->owner.value_or(NodeName()),
                    QString::number(after.id),
                    Message::tr("%1: %2 reports %3",
                                {after.service->name.text(), manager, word(*after.service)}),
                    after.evidence.value(0)};
}

// Guest events are reported once per cluster, not once per observer.
void addGuestEvents(Events &events, const ClusterSnapshot &before, const ClusterSnapshot &after)
{
    const QList<GuestView> earlier = guestsOf(before);
    const GuestIndex<GuestView> old(earlier, &GuestView::id);
    const QString manager = kindOf(after).words().haManager;
    for (const GuestView &now : guestsOf(after)) {
        const GuestView *was = old.find(now.id);
        if (!was)
            continue;
        const bool moves = !now.movingTo.isEmpty() && was->movingTo == now.movingTo;
        const bool samePlacement
            = was->hosts == now.hosts && was->movingTo == now.movingTo && !was->mayRunTwice;
        // A process state that becomes unknown, or known again, is not a guest event.
        const bool keepsExecuting = samePlacement && !now.hosts.isEmpty() && !isHalted(was->state)
            && !isHalted(now.state);
        if (!now.mayRunTwice
            && ((!moves && !samePlacement) || (was->state != now.state && !keepsExecuting)))
            events << guestEvent(now);
        addServiceEvent(events, *was, now, manager);
    }
}

// Whether any fact that determines the guests' state differs. Most updates change only counters.
bool guestFactsDiffer(const ClusterSnapshot &before, const ClusterSnapshot &after)
{
    for (const Machine &now : after.machines) {
        const auto old = before.machines.constFind(now.name);
        if (old == before.machines.cend() || old->contact.state != now.contact.state
            || old->ha != now.ha || old->running != now.running || old->qemuStates != now.qemuStates
            || old->vms != now.vms || old->placements != now.placements
            || old->guestStorage != now.guestStorage || old->guestTasks != now.guestTasks)
            return true;
    }
    return before.doubled != after.doubled;
}
} // namespace

QList<Event> diff(const ClusterSnapshot &before, const ClusterSnapshot &after)
{
    Events events;
    for (const Machine &now : after.machines) {
        const auto old = before.machines.constFind(now.name);
        if (old == before.machines.cend())
            continue;
        const Change change{*old, now, events};
        addContactEvents(change);
        addPowerEvents(change);
        addQuorumEvents(change);
        addMemberEvents(change);
        addFenceEvents(change);
        addDrbdEvents(change);
    }
    if (guestFactsDiffer(before, after))
        addGuestEvents(events, before, after);
    return events;
}
} // namespace Core

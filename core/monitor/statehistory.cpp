// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/statehistory.h"

#include "core/monitor/subjectstates.h"

#include <algorithm>
#include <iterator>

namespace Core
{
namespace
{
int laneOrder(const Subject &subject)
{
    return subject.kind == SubjectKind::Machine ? 0 : subject.kind == SubjectKind::Resource ? 1 : 2;
}

// Machines, then resources, then guests, regardless of the order of arrival.
QList<Lane>::iterator placeOfLane(QList<Lane> &lanes, const Subject &subject, const QString &title)
{
    return std::ranges::partition_point(lanes, [&](const Lane &known) {
        const int before = laneOrder(subject) - laneOrder(known.subject);
        return before != 0 ? before > 0 : known.title < title;
    });
}

// The cluster takes a while to drop a node. Once it has, the doubt since the last contact is over.
QList<LaneChange> backdateLoss(Lane &lane, const QDateTime &lastContact)
{
    QList<LaneChange> changes;
    auto span = lane.spans.rbegin();
    for (; span != lane.spans.rend() && span->from >= lastContact; ++span) {
        if (span->tone != Tone::Unknown && span->tone != Tone::Warning)
            return changes;
        span->tone = Tone::Bad;
        changes << LaneChange{lane.subject, lane.title, *span};
    }
    if (!changes.isEmpty() && span != lane.spans.rend()) {
        std::prev(span)->from = lastContact;
        changes << LaneChange{lane.subject, lane.title, *std::prev(span)};
    }
    return changes;
}
} // namespace

// /proc/drbd lists only minors, so a resource is "drbd1" until drbdadm reports its name.
void StateHistory::forgetRenamed(const ClusterView &view)
{
    for (const ReplicationView &resource : view.replication) {
        const QString numbered = QStringLiteral("drbd%1").arg(resource.minor);
        if (resource.name.text() != numbered)
            m_revision += quint64(m_lanes.removeIf([&](const Lane &lane) {
                return lane.subject == Subject{SubjectKind::Resource, numbered};
            }));
    }
}

// A guest or resource that is no longer reported becomes unknown.
void StateHistory::markUnreported(const ClusterView &view, const QDateTime &at)
{
    for (const Lane &lane : QList<Lane>(m_lanes)) {
        const Subject &subject = lane.subject;
        const bool gone
            = (subject.kind == SubjectKind::Resource && !resourceOf(view, ResourceName(subject.id)))
            || (subject.kind == SubjectKind::Guest && !guestOf(view, subject.id.toInt()));
        if (gone)
            note(subject, lane.title, Tone::Unknown, at);
    }
}

void StateHistory::markOutages(const QList<IncidentOutage> &outages)
{
    for (const IncidentOutage &outage : outages) {
        const auto lane = placeOfLane(m_lanes, {SubjectKind::Guest, {}}, outage.guest);
        if (lane == m_lanes.end() || lane->title != outage.guest || !outage.until.isValid())
            continue;
        for (qsizetype i = 0; i + 1 < lane->spans.size(); ++i) {
            Span &span = lane->spans[i];
            const QDateTime end = lane->spans.at(i + 1).from;
            if (span.tone == Tone::Unknown && span.from >= outage.from
                && outage.until.secsTo(end) <= 0)
                span.tone = Tone::Bad;
        }
    }
    ++m_revision;
}

void StateHistory::clear()
{
    m_lanes.clear();
    ++m_revision;
}

void StateHistory::record(const ClusterView &view, const QDateTime &at)
{
    forgetRenamed(view);
    const SubjectStates states(view);
    const auto backdate
        = [this](const Subject &subject, const QString &title, const QDateTime &lastContact) {
              if (const auto lane = find(subject, title);
                  lane != m_lanes.end() && lastContact.isValid()) {
                  const QList<LaneChange> changes = backdateLoss(*lane, lastContact);
                  m_changes << changes;
                  m_revision += quint64(changes.size());
              }
          };
    QDateTime lostAt;
    for (const Machine &machine : view.snapshot->machines) {
        if (machine.kind != MachineKind::Node)
            continue;
        const Subject subject = machineSubject(machine.name);
        if (const Problem *loss = states.lossOf(machine); loss && loss->since) {
            lostAt = loss->since->at;
            backdate(subject, subject.id, lostAt);
        }
        note(subject, subject.id, states.toneOfMachine(machine), at);
    }
    for (const ReplicationView &resource : view.replication)
        note(resourceSubject(resource.name), resource.name.text(), states.toneOfResource(resource),
             at);
    for (const GuestView &guest : view.guests) {
        const Subject subject = guestSubject(guest.id);
        const Tone tone = states.toneOfGuest(guest);
        const QString title = shortGuestName(guest.id, guest.name);
        if (states.isDownWithNode(guest))
            backdate(subject, title, lostAt);
        if (guest.highlyAvailable || tone != Tone::Neutral || find(subject, title) != m_lanes.end())
            note(subject, title, tone, at);
    }
    markUnreported(view, at);
}

QList<Lane>::iterator StateHistory::find(const Subject &subject, const QString &title)
{
    const auto place = placeOfLane(m_lanes, subject, title);
    if (place != m_lanes.end() && place->subject == subject)
        return place;
    return std::ranges::find(m_lanes, subject, &Lane::subject); // it may have been renamed
}

Lane &StateHistory::laneOf(const Subject &subject, const QString &title)
{
    if (const auto known = find(subject, title); known != m_lanes.end())
        return *known;
    return *m_lanes.insert(placeOfLane(m_lanes, subject, title), Lane{subject, title, {}});
}

void StateHistory::note(const Subject &subject, const QString &title, Tone tone,
                        const QDateTime &at)
{
    Lane &lane = laneOf(subject, title);
    if (!lane.spans.isEmpty() && lane.spans.last().tone == tone)
        return;
    ++m_revision;
    lane.spans << Span{at, tone};
    m_changes << LaneChange{subject, title, lane.spans.last()};
    if (lane.spans.size() > spansKept)
        lane.spans.removeFirst();
}

void StateHistory::restoreStored(const QList<Lane> &older)
{
    for (const Lane &past : older) {
        Lane &lane = laneOf(past.subject, past.title);
        lane.spans = past.spans + lane.spans;
        if (lane.spans.size() > spansKept)
            lane.spans = lane.spans.last(spansKept);
    }
    ++m_revision;
}
} // namespace Core

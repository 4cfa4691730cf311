// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/trackedincident.h"

#include "core/incidents/incidentguests.h"
#include "core/incidents/predictedoutage.h"
#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
// The part of TrackedIncident that follows the guests.
namespace
{
// In seconds.
constexpr qint64 outageLeadTime = 15;
constexpr qint64 failureIsNoticedWithin = 180;

bool isPlannedOutage(const GuestOutage &outage, const TrackedMoment &moment)
{
    const QString down = Problem{.kind = ProblemKind::GuestDown}.id();
    return expectationOf(down, outage.guest, outage.from, moment.actions)
        || expectationOf(clusterStopId(), 0, outage.from, moment.actions);
}

// Pacemaker notices a crash only at the resource's next check.
bool hasFailedUnnoticed(int id, const ClusterView &view)
{
    return isIdFromGuestName(id) && std::ranges::any_of(view.guests, [id](const GuestView &guest) {
               return guest.id == id && shouldRun(guest);
           });
}

bool isStartingResource(int id, const ClusterView &view)
{
    const GuestView *guest = firstWith(view.guests, &GuestView::id, id);
    return isIdFromGuestName(id) && guest && guest->service
        && guest->service->state == ServiceState::Starting;
}
} // namespace

bool TrackedIncident::isCauseOf(const GuestOutage &outage, const TrackedMoment &moment) const
{
    if (m_dependents.contains(outage.guest) && !outage.until.isValid())
        return true;
    if (m_record.type == IncidentType::GuestFailure)
        return outage.guest == m_guest
            && (!outage.until.isValid() || outage.until >= m_record.from);
    if (outage.until.isValid() && outage.until <= m_record.from)
        return false;
    // Planned work is not charged to an earlier failure.
    if (!m_record.planned && m_plannedBy == 0 && outage.from > m_openedAt
        && isPlannedOutage(outage, moment))
        return false;
    // DRBD suspends the survivor's guests until the lost node is fenced or banned.
    const GuestView *guest = guestOf(moment.view, outage.guest);
    const IncidentFamily family = familyOf(m_record.type);
    if (guest && guest->isSuspended && !outage.until.isValid()
        && (family == IncidentFamily::Membership || family == IncidentFamily::Replication))
        return true;
    return m_affectedNodes.contains(outage.host.text())
        && outage.from.secsTo(m_record.from) <= outageLeadTime;
}

void TrackedIncident::addOutage(const GuestOutage &outage, const TrackedMoment &moment)
{
    IncidentOutage added{.guest = shortGuestName(outage.guest, outage.name),
                         .from = outage.from,
                         .until = outage.until};
    const auto isKnown = [&added](const IncidentOutage &known) {
        return known.guest == added.guest && (known.from >= added.from || known.until > added.from);
    };
    if (m_down.contains(added.guest) || firstOf(m_record.outages, isKnown))
        return;
    noteGuestName(m_record, outage.guest, outage.name);
    if (outage.from.secsTo(moment.now) > failureIsNoticedWithin)
        added.fromBasis = TimeBasis::Inferred; // at that time, only the connection may have failed
    if (m_record.type == IncidentType::GuestFailure && outage.guest == m_guest && !m_record.planned
        && hasFailedUnnoticed(m_guest, moment.view))
        added.fromBasis = TimeBasis::Inferred;
    const GuestView *current = guestOf(moment.view, outage.guest);
    const bool restarts = !current || !current->isSuspended;
    const Prediction *prediction = restarts && familyOf(m_record.type) == IncidentFamily::Membership
        ? predictionForLossOf(m_predictions, outage.host)
        : nullptr;
    const GuestFate *fate
        = prediction ? firstWith(prediction->guests, &GuestFate::id, outage.guest) : nullptr;
    if (const auto range = prediction ? predictedOutage(*prediction, outage.guest) : std::nullopt) {
        added.predicted = range->most;
        added.predictedLeast = range->least;
    }
    if (fate && fate->fate == Fate::RestartsOnOldData && !m_record.dataLossIsObserved) {
        // On DRBD, the guest may yet restart on its own node. addLoss() has the outcome.
        m_record.dataLoss = moment.view.replication.isEmpty() ? DataLoss::Some : DataLoss::Unknown;
        m_record.dataLossDetail
            = Message::tr("%1: %2", {guestTitle(m_record, added.guest), MessageList{fate->why}});
    }
    if (restarts && (!fate || (fate->fate != Fate::Restarts && fate->fate != Fate::Unprotected)))
        m_restartsWithCurrentData = false;
    if (!added.until.isValid()) {
        m_down << added.guest;
        m_replicas.recordGuestDown(outage.guest, outage.host);
        // The node was meant to go down, but not with this guest. Entries of 1.0 list no guests.
        const JournalEntry *action = firstWith(moment.actions, &JournalEntry::id, m_plannedBy);
        if (m_record.type == IncidentType::NodeFailure && action && action->job
            && !isPlannedOutage(outage, moment))
            m_hasUnexpectedOutage = true;
    }
    // After a clean leave, the node's condition escalates if the handover fails.
    const bool isHandover = m_record.type == IncidentType::NodeFailure
        && isStartingResource(outage.guest, moment.view);
    // For a single guest, its condition distinguishes a restart from a lasting outage.
    if (!m_record.planned && m_record.type != IncidentType::GuestFailure && !isHandover)
        m_record.severity = VerdictState::Bad;
    m_record.from = std::min(m_record.from, added.from);
    if (!added.until.isValid())
        m_record.during = incidentTopologyOf(moment.view, moment.now);
    m_record.outages << added;
}

void TrackedIncident::closeOutages(const TrackedMoment &moment)
{
    const HaStatus *ha = mostReliableHaStatus(*moment.view.snapshot);
    m_replicas.observe(moment.view);
    for (const QString &name : QSet(m_down)) {
        const GuestView *guest = guestWithName(moment.view, name);
        if (guest) // its name may have been unknown while its node was down
            noteGuestName(m_record, guest->id, guest->name);
        const bool runs = guest && isInService(*guest) && !isBlockedByDisk(*guest);
        const bool isDeleted = !guest && ha && ha->managerResponds;
        const bool isDisabled = guest && guest->highlyAvailable && !shouldRun(*guest)
            && !m_repair.affectsGuest(guest->id);
        if (!runs && !isDeleted && !isDisabled) {
            if (ha && guest && (guest->state != GuestState::Unknown || guest->ownerLost))
                m_unobserved.remove(name);
            continue;
        }
        m_down.remove(name);
        if (m_unobserved.remove(name))
            continue; // its end stays unknown
        const auto last
            = std::find_if(m_record.outages.rbegin(), m_record.outages.rend(),
                           [&name](const IncidentOutage &outage) { return outage.guest == name; });
        last->until = moment.now;
        last->untilBasis = runs ? TimeBasis::Measured : TimeBasis::Inferred;
        last->replicaAt
            = runs ? m_replicas.takeReplicaTime(*guest, *moment.view.snapshot) : QDateTime();
        describeDataLoss();
    }
}

void TrackedIncident::followOutages(const QList<GuestOutage> &outages, const TrackedMoment &moment)
{
    for (const GuestOutage &outage : outages) {
        if (isOpen() && isCauseOf(outage, moment))
            addOutage(outage, moment);
    }
    if (m_record.type == IncidentType::SplitBrain) {
        m_repair.observe(moment.view, moment.now);
        for (const GuestOutage &outage : isOpen() ? m_repair.ongoing() : QList<GuestOutage>())
            addOutage(outage, moment);
    }
    closeOutages(moment);
    noteLosslessFailover(moment);
}

// With DRBD, this is known as soon as the guests run again, although their node may stay away.
void TrackedIncident::noteLosslessFailover(const TrackedMoment &moment)
{
    if (!isOpen() || m_state != State::Observed || m_record.dataLoss == DataLoss::Some
        || m_predictions.isEmpty() || familyOf(m_record.type) != IncidentFamily::Membership
        || moment.view.replication.isEmpty())
        return;
    const auto isRecovered = [&moment](const IncidentOutage &outage) {
        const GuestView *guest = guestWithName(moment.view, outage.guest);
        return outage.until.isValid() || (guest && !guest->highlyAvailable);
    };
    const bool isProven = m_restartsWithCurrentData && m_record.dataLossDetail.isEmpty()
        && m_record.outages.size() > m_down.size()
        && std::ranges::all_of(m_record.outages, isRecovered);
    m_record.dataLoss = isProven ? DataLoss::None : DataLoss::Unknown;
}

void TrackedIncident::adoptOutage(GuestOutage outage, const TrackedMoment &moment)
{
    const bool beganEarlier = outage.from < m_record.from;
    const qsizetype known = m_record.outages.size();
    outage.from = std::max(outage.from, m_record.from);
    addOutage(outage, moment);
    if (beganEarlier && m_record.outages.size() > known)
        m_record.outages.last().fromBasis = TimeBasis::Inferred;
}

void TrackedIncident::inferOutages(const ClusterView &view)
{
    for (const GuestView &guest : view.guests) {
        const QString name = shortGuestName(guest.id, guest.name);
        const NodeName owner
            = guest.service ? guest.service->owner.value_or(guest.home) : guest.home;
        const bool isAffected = guest.id == m_guest
            || (familyOf(m_record.type) == IncidentFamily::Membership
                && m_affectedNodes.contains(owner.text()));
        const bool isDown = guest.hosts.isEmpty() && shouldRun(guest)
            && (guest.state == GuestState::Stopped || guest.ownerLost);
        if (!isAffected || !isDown || firstWith(m_record.outages, &IncidentOutage::guest, name))
            continue;
        m_record.outages << IncidentOutage{
            .guest = name, .from = m_record.from, .fromBasis = TimeBasis::Inferred};
        noteGuestName(m_record, guest.id, guest.name);
        m_down << name;
        m_replicas.recordGuestDown(guest.id, owner);
        m_restartsWithCurrentData = false;
    }
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/trackedoutages.h"

#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentidentity.h"
#include "core/incidents/predictedoutage.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"

#include <algorithm>
#include <utility>

namespace Core
{
namespace
{
constexpr qint64 failureIsNoticedWithin = 180; // seconds
} // namespace

TrackedOutages::TrackedOutages(QList<Prediction> predictions)
    : m_predictions(std::move(predictions))
{
}

TrackedOutages::TrackedOutages(const IncidentRecord &stored)
    : m_restartsWithCurrentData(stored.outages.isEmpty())
{
    for (const IncidentOutage &outage : stored.outages) {
        m_indexes.insert(outage.guest, m_indexes.size());
        if (!outage.until.isValid())
            m_down << outage.guest;
    }
}

bool TrackedOutages::missesGuest(const IncidentRecord &record, const ClusterView &view) const
{
    const auto isAboutOutage = [this](const Problem &problem) {
        return problem.verdict == VerdictKind::Service && !problem.acceptance
            && (problem.kind == ProblemKind::ServiceUnknown
                || (problem.guest > 0 && m_down.contains(problem.subject)));
    };
    return !record.planned && !m_down.isEmpty()
        && std::ranges::any_of(view.health.problems, isAboutOutage);
}

IncidentOutage *TrackedOutages::add(IncidentRecord &record, const GuestOutage &outage,
                                    const TrackedMoment &moment)
{
    IncidentOutage added{.guest = shortGuestName(outage.guest, outage.name),
                         .from = outage.from,
                         .until = outage.until};
    const auto isKnown = [&](qsizetype index) {
        const IncidentOutage &known = record.outages.at(index);
        return known.from >= added.from || known.until > added.from;
    };
    const auto [first, last] = std::as_const(m_indexes).equal_range(added.guest);
    if (m_down.contains(added.guest) || std::any_of(first, last, isKnown))
        return nullptr;
    noteGuestName(record, outage.guest, outage.name);
    if (outage.from.secsTo(moment.now) > failureIsNoticedWithin)
        added.fromBasis = TimeBasis::Inferred; // at that time, only the connection may have failed
    const GuestView *current = guestOf(moment.view, outage.guest);
    const bool restarts = !current || !current->isSuspended;
    const Prediction *prediction = restarts && familyOf(record.type) == IncidentFamily::Membership
        ? predictionForLossOf(m_predictions, outage.host)
        : nullptr;
    const GuestFate *fate
        = prediction ? firstWith(prediction->guests, &GuestFate::id, outage.guest) : nullptr;
    if (const auto range = prediction ? predictedOutage(*prediction, outage.guest) : std::nullopt) {
        added.predicted = range->most;
        added.predictedLeast = range->least;
    }
    if (fate && fate->fate == Fate::RestartsOnOldData && !record.dataLossIsObserved) {
        // On DRBD, the guest may yet restart on its own node. TrackedDataLoss has the outcome.
        record.dataLoss = moment.view.replication.isEmpty() ? DataLoss::Some : DataLoss::Unknown;
        record.dataLossDetail
            = Message::tr("%1: %2", {guestTitle(record, added.guest), MessageList{fate->why}});
    }
    if (restarts && (!fate || (fate->fate != Fate::Restarts && fate->fate != Fate::Unprotected)))
        m_restartsWithCurrentData = false;
    if (!added.until.isValid()) {
        m_down << added.guest;
        m_replicas.recordGuestDown(outage.guest, outage.host);
    }
    record.from = std::min(record.from, added.from);
    return &append(record, std::move(added));
}

IncidentOutage &TrackedOutages::append(IncidentRecord &record, IncidentOutage outage)
{
    m_indexes.insert(outage.guest, record.outages.size());
    return record.outages.emplaceBack(std::move(outage));
}

void TrackedOutages::infer(IncidentRecord &record, const GuestView &guest, const NodeName &host)
{
    const QString name = shortGuestName(guest.id, guest.name);
    if (m_indexes.contains(name))
        return;
    append(record, {.guest = name, .from = record.from, .fromBasis = TimeBasis::Inferred});
    noteGuestName(record, guest.id, guest.name);
    m_down << name;
    m_replicas.recordGuestDown(guest.id, host);
    m_restartsWithCurrentData = false;
}

QList<GuestOutage> TrackedOutages::observeRepair(const TrackedMoment &moment)
{
    m_repair.observe(moment.view, moment.now);
    return m_repair.ongoing();
}

bool TrackedOutages::closeEnded(IncidentRecord &record, const TrackedMoment &moment)
{
    const HaStatus *ha = mostReliableHaStatus(*moment.view.snapshot);
    m_replicas.observe(moment.view);
    bool hasOutageEnded = false;
    QSet<QString> unchecked = m_down; // only the last outage of a guest can be ongoing
    for (qsizetype index = record.outages.size() - 1; index >= 0; --index) {
        if (unchecked.remove(record.outages.at(index).guest)
            && closeIfEnded(record, index, ha, moment))
            hasOutageEnded = true;
    }
    return hasOutageEnded;
}

bool TrackedOutages::closeIfEnded(IncidentRecord &record, qsizetype index, const HaStatus *ha,
                                  const TrackedMoment &moment)
{
    const QString name = record.outages.at(index).guest;
    const GuestView *guest = guestWithName(moment.view, name);
    if (guest) // its name may have been unknown while its node was down
        noteGuestName(record, guest->id, guest->name);
    const bool runs = guest && isInService(*guest) && !isBlockedByDisk(*guest);
    const bool isDeleted = !guest && ha && ha->managerResponds;
    const bool isDisabled = guest && guest->highlyAvailable && !shouldRun(*guest)
        && !m_repair.affectsGuest(guest->id);
    if (!runs && !isDeleted && !isDisabled) {
        if (ha && guest && (guest->state != GuestState::Unknown || guest->ownerLost))
            m_unobserved.remove(name);
        return false;
    }
    m_down.remove(name);
    if (m_unobserved.remove(name))
        return false; // its end stays unknown
    IncidentOutage &outage = record.outages[index];
    outage.until = moment.now;
    outage.untilBasis = runs ? TimeBasis::Measured : TimeBasis::Inferred;
    outage.replicaAt
        = runs ? m_replicas.takeReplicaTime(*guest, *moment.view.snapshot) : QDateTime();
    return true;
}

// With DRBD, this is known as soon as the guests run again, although their node may stay away.
void TrackedOutages::noteLosslessFailover(IncidentRecord &record, const ClusterView &view) const
{
    if (record.dataLoss == DataLoss::Some || m_predictions.isEmpty()
        || familyOf(record.type) != IncidentFamily::Membership || view.replication.isEmpty())
        return;
    const auto isRecovered = [&view](const IncidentOutage &outage) {
        const GuestView *guest = guestWithName(view, outage.guest);
        return outage.until.isValid() || (guest && !guest->highlyAvailable);
    };
    const bool isProven = m_restartsWithCurrentData && record.dataLossDetail.isEmpty()
        && record.outages.size() > m_down.size()
        && std::ranges::all_of(std::as_const(record.outages), isRecovered);
    record.dataLoss = isProven ? DataLoss::None : DataLoss::Unknown;
}
} // namespace Core

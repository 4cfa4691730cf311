// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentidentity.h"

#include "core/incidents/incidentsummary.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/problem.h"

#include <algorithm>

namespace Core
{
namespace
{
// Tolerance in ms between sources, for incidents too short to overlap.
constexpr qint64 startTimeTolerance = 10'000;
constexpr qint64 pollsFollowLogWithin = 30'000; // ms

qint64 msecsBetweenStarts(const IncidentRecord &a, const IncidentRecord &b)
{
    return std::abs(a.from.msecsTo(b.from));
}

int seriousnessOf(IncidentType type)
{
    switch (type) {
    case IncidentType::FenceLoop:
        return 3;
    case IncidentType::QuorumLost:
        return 2;
    case IncidentType::FencingFailure:
    case IncidentType::SplitBrain:
        return 1;
    default:
        return 0;
    }
}

// The logs show maintenance only as a node that leaves on purpose.
bool isPlannedLeaveOf(const IncidentRecord &logged, const IncidentRecord &other)
{
    return logged.origin == IncidentOrigin::Logs && logged.type == IncidentType::Maintenance
        && familyOf(other.type) == IncidentFamily::Membership && logged.subject == other.subject;
}

bool haveSameSubject(const IncidentRecord &a, const IncidentRecord &b)
{
    const auto concernsBothNodes = [](const IncidentRecord &record) {
        return record.subject.isEmpty() || record.type == IncidentType::QuorumLost
            || record.type == IncidentType::FenceLoop;
    };
    if (isTrackedByProblem(a.type, a.subject) && !haveProblemInCommon(a.problems, b.problems))
        return false;
    switch (familyOf(a.type)) {
    case IncidentFamily::Membership:
        return a.subject == b.subject || concernsBothNodes(a) || concernsBothNodes(b);
    case IncidentFamily::Guest:
    case IncidentFamily::GuestRunsTwice:
    case IncidentFamily::Maintenance:
        return a.subject == b.subject;
    default:
        return true;
    }
}

bool endsAfterStartOf(const IncidentRecord &record, const IncidentRecord &other)
{
    if (record.until.isValid())
        return record.until > other.from;
    // A console that was closed leaves its incidents open. They must not absorb later failures.
    const bool mayBeAbandoned = record.origin == IncidentOrigin::Observed && other.until.isValid()
        && other.origin != IncidentOrigin::Observed;
    return !mayBeAbandoned || lastActivityOf(record) > other.from;
}

// If the logs do not show an end, their record stops at the line that reports the fault. The polls
// notice it only after that line, and the start that the logs infer can be a long timeout earlier.
bool isNoticedAfterLastLine(const IncidentRecord &logged, const IncidentRecord &other)
{
    if (logged.origin != IncidentOrigin::Logs || other.origin == IncidentOrigin::Logs
        || isTrackedByProblem(logged.type, logged.subject))
        return false;
    const qint64 later = logged.until.msecsTo(other.from);
    return later >= 0 && later <= pollsFollowLogWithin && hasUnknownEnd(logged);
}

bool isSameIncident(const IncidentRecord &a, const IncidentRecord &b)
{
    const bool isSameKind = familyOf(a.type) == familyOf(b.type) && haveSameSubject(a, b);
    if (!isSameKind && !isPlannedLeaveOf(a, b) && !isPlannedLeaveOf(b, a))
        return false;
    if (a.origin != b.origin && msecsBetweenStarts(a, b) <= startTimeTolerance)
        return true;
    if (isNoticedAfterLastLine(a, b) || isNoticedAfterLastLine(b, a))
        return true;
    return endsAfterStartOf(a, b) && endsAfterStartOf(b, a);
}

// An incident can stay open for days after a guest has recovered. Quick repeats are not announced.
bool isRenewedOutage(const IncidentOutage &outage, const IncidentRecord &before,
                     const IncidentRecord &after)
{
    constexpr qint64 repeatsWithin = 300; // seconds
    QDateTime recovered;
    for (const IncidentOutage &earlier : after.outages) {
        if (earlier.guest == outage.guest && earlier.until.isValid())
            recovered = std::max(recovered, earlier.until);
    }
    const auto isAnnounced = [&](const IncidentOutage &known) {
        return known.guest == outage.guest && known.from >= recovered;
    };
    const bool isRepeat = after.type == IncidentType::GuestFailure
        && recovered.secsTo(outage.from) <= repeatsWithin;
    return !outage.until.isValid() && recovered.isValid() && outage.from >= recovered && !isRepeat
        && after.type != IncidentType::FenceLoop
        && std::ranges::none_of(before.outages, isAnnounced);
}
} // namespace

IncidentFamily familyOf(IncidentType type)
{
    switch (type) {
    case IncidentType::NodeFailure:
    case IncidentType::FencingFailure:
    case IncidentType::FenceLoop:
    case IncidentType::QuorumLost:
        return IncidentFamily::Membership;
    case IncidentType::QuorumServerLost:
        return IncidentFamily::QuorumServer;
    case IncidentType::SplitBrain:
    case IncidentType::ReplicationLost:
        return IncidentFamily::Replication;
    case IncidentType::GuestFailure:
        return IncidentFamily::Guest;
    case IncidentType::GuestRunsTwice:
        return IncidentFamily::GuestRunsTwice;
    case IncidentType::FailoverNotReady:
        return IncidentFamily::Failover;
    case IncidentType::ClusterUnreachable:
        return IncidentFamily::Unreachable;
    case IncidentType::Problem:
        return IncidentFamily::Problem;
    case IncidentType::Maintenance:
        break;
    }
    return IncidentFamily::Maintenance;
}

bool isEscalation(IncidentType from, IncidentType to)
{
    return seriousnessOf(to) > seriousnessOf(from);
}

QDateTime lastActivityOf(const IncidentRecord &record)
{
    return record.timeline.isEmpty() ? record.from
                                     : std::max(record.from, record.timeline.last().at);
}

const IncidentRecord *findIncident(const QList<IncidentRecord> &records,
                                   const IncidentRecord &incident)
{
    if (const IncidentRecord *record = firstWith(records, &IncidentRecord::id, incident.id))
        return record;
    const IncidentRecord *closest = nullptr;
    for (const IncidentRecord &record : records) {
        if (!isSameIncident(record, incident))
            continue;
        if (!closest
            || msecsBetweenStarts(record, incident) < msecsBetweenStarts(*closest, incident))
            closest = &record;
    }
    return closest;
}

bool isTrackedByProblem(IncidentType type, const QString &subject)
{
    return type == IncidentType::Problem || type == IncidentType::FailoverNotReady
        || (type == IncidentType::Maintenance && subject.isEmpty());
}

bool haveProblemInCommon(const QStringList &a, const QStringList &b)
{
    return a.isEmpty() || b.isEmpty() || std::ranges::any_of(a, [&b](const QString &id) {
               return firstWith(b, problemTopicOf, problemTopicOf(id)) != nullptr;
           });
}

QString clusterStopId()
{
    return Problem{.kind = ProblemKind::ClusterStopped}.id();
}

bool isClusterStop(const IncidentRecord &record)
{
    return record.type == IncidentType::Maintenance && record.problems.contains(clusterStopId());
}

bool isWorse(const IncidentRecord &before, const IncidentRecord &after)
{
    const auto isUnchanged = [](const IncidentOutage &old, const IncidentOutage &now) {
        return old.guest == now.guest && old.from == now.from;
    };
    const auto firstChanged = std::ranges::mismatch(before.outages, after.outages, isUnchanged).in2;
    // Only its repair stops guests during a split brain.
    const bool hitsAnotherGuest
        = after.type != IncidentType::SplitBrain
        && std::any_of(firstChanged, after.outages.end(), [&](const IncidentOutage &outage) {
               // The dependents of a failed resource stop one after the other.
               return isRenewedOutage(outage, before, after)
                   || (before.type != IncidentType::GuestFailure
                       && !firstWith(before.outages, &IncidentOutage::guest, outage.guest));
           });
    static const QString diskLost = Problem{.kind = ProblemKind::DiskLost}.code();
    static const QString newerWrites = Problem{.kind = ProblemKind::NewerWrites}.code();
    const bool endangersMoreData = !before.problems.isEmpty()
        && std::ranges::any_of(after.problems, [&before](const QString &id) {
               return (id.startsWith(diskLost) || id.startsWith(newerWrites))
                   && !before.problems.contains(id);
           });
    return isEscalation(before.type, after.type) || after.severity > before.severity
        || after.announcedLosses.size() > before.announcedLosses.size() || hitsAnotherGuest
        || endangersMoreData || (before.planned && !after.planned);
}
} // namespace Core

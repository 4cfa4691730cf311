// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/outagemerge.h"

#include "core/model/facts/firstof.h"

#include <QHash>

#include <algorithm>
#include <cstdlib>
#include <functional>

namespace Core
{
namespace
{
// The start and the end are each taken from the more accurate record.
void completeOutage(IncidentOutage &outage, const IncidentOutage &other)
{
    // Both come from one log line. The reading that lacked a node's log has missed the restart.
    const bool hasEarlierRestart = other.from == outage.from && other.until < outage.until
        && other.untilBasis == TimeBasis::Measured;
    if (outage.fromBasis == TimeBasis::Inferred && other.from < outage.from) {
        outage.from = other.from;
        outage.fromBasis = other.fromBasis;
        outage.cutOffAt = other.cutOffAt;
    }
    const bool hasBetterEnd
        = outage.untilBasis == TimeBasis::Inferred && other.untilBasis == TimeBasis::Measured;
    if (other.until.isValid() && (!outage.until.isValid() || hasBetterEnd || hasEarlierRestart)) {
        outage.until = other.until;
        outage.untilBasis = other.untilBasis;
    }
    if (!outage.predicted)
        outage.predicted = other.predicted;
    if (!outage.predictedLeast && outage.predicted == other.predicted)
        outage.predictedLeast = other.predictedLeast;
    if (!outage.replicaAt.isValid())
        outage.replicaAt = other.replicaAt;
}

// The polls can show a restart so late that it no longer overlaps the logged one. An outage that
// the other record also has is not treated as a duplicate, so that a guest that fails twice keeps
// both.
bool isTimeShiftedDuplicate(const IncidentOutage &outage, const IncidentOutage &other,
                            const QList<IncidentOutage> &others)
{
    return outage.guest == other.guest && outage.until.isValid() && other.until.isValid()
        && timeBetween(outage.until, other.until) <= maxPollLag
        && std::ranges::none_of(others, std::bind_front(isSameOutage, outage));
}
} // namespace

std::chrono::milliseconds timeBetween(const QDateTime &a, const QDateTime &b)
{
    return std::chrono::milliseconds(std::abs(a.msecsTo(b)));
}

bool isSameOutage(const IncidentOutage &a, const IncidentOutage &b)
{
    if (a.guest != b.guest)
        return false;
    const auto endsAfter = [](const IncidentOutage &outage, const QDateTime &time) {
        return !outage.until.isValid() || outage.until > time;
    };
    // A poll can show a short outage only after the log has reported its end.
    const bool startTogether = timeBetween(a.from, b.from) <= observerTimeTolerance;
    return startTogether || (endsAfter(a, b.from) && endsAfter(b, a.from));
}

void addOutages(QList<IncidentOutage> &outages, const QList<IncidentOutage> &others)
{
    QList<IncidentOutage> unpaired = outages; // each outage can match only one other
    QHash<QString, QList<qsizetype>> indexesByGuest;
    for (qsizetype index = 0; index < outages.size(); ++index)
        indexesByGuest[outages.at(index).guest] << index;
    for (const IncidentOutage &other : others) {
        QList<qsizetype> &indexes = indexesByGuest[other.guest];
        const qsizetype *known = firstOf(
            indexes, [&](qsizetype index) { return isSameOutage(outages.at(index), other); });
        if (known) {
            completeOutage(outages[*known], other);
            continue;
        }
        const auto copy = std::ranges::find_if(unpaired, [&](const IncidentOutage &outage) {
            return isTimeShiftedDuplicate(outage, other, others);
        });
        if (copy != unpaired.end()) {
            unpaired.erase(copy);
            continue;
        }
        indexes << outages.size();
        outages << other;
    }
}
} // namespace Core

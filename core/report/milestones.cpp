// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/milestones.h"

#include "core/base/messagecatalog.h"
#include "core/incidents/guestrecovery.h"
#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentsummary.h"
#include "core/model/facts/firstof.h"
#include "core/report/keyfigures.h"

#include <algorithm>

namespace Core
{
namespace
{
// The sentences with which the logs and the polls report the same turn, the most important first.
const QList<MessageList> &turningPoints()
{
    static const QList<MessageList> turns{
        {Message::tr("%1 was fenced"),
         Message::tr("An administrator confirmed that %1 is powered off"),
         Message::tr("%1 is no longer fencing %2")},
        {Message::tr("%1 and %2 formed a cluster again"), Message::tr("%1 sees %2 in the cluster")},
        {Message::tr("%1 failed to fence %2")},
        {Message::tr("%2 detected a split brain on %1")},
        {Message::tr("The watchdog of %1 expired")},
        {Message::tr("%1 lost quorum"), Message::tr("quorum lost on %1")},
        {Message::tr("%1 saw %2 leave the cluster"),
         Message::tr("%1 no longer sees %2 in the cluster")},
        {Message::tr("Action failed: %1")},
        {Message::tr("Action started: %1")},
        {Message::tr("Action completed: %1")},
        {Message::tr("%1 booted"), Message::tr("%1 booted after an unclean stop")}};
    return turns;
}

// Guests that return within a minute of each other share a milestone.
QList<TimelineEntry> restartMilestones(const IncidentRecord &incident)
{
    constexpr qsizetype maxGroups = 3;
    QList<IncidentOutage> ended = incident.outages;
    ended.removeIf([](const IncidentOutage &outage) { return !outage.until.isValid(); });
    std::ranges::stable_sort(ended, {}, &IncidentOutage::until);
    QList<TimelineEntry> entries;
    QStringList guests;
    for (const IncidentOutage &outage : std::as_const(ended)) {
        if (entries.isEmpty()
            || (entries.last().at.secsTo(outage.until) > 60 && entries.size() < maxGroups)) {
            entries << TimelineEntry();
            guests.clear();
        }
        if (!guests.contains(outage.guest))
            guests << outage.guest;
        entries.last() = {.at = outage.until,
                          .basis = outage.untilBasis,
                          .text = Message::tr("Outage ended: %1", {guestTitles(incident, guests)})};
    }
    return entries;
}

// Set if the last state that a poll reported for each DRBD resource is the healthy one.
std::optional<TimelineEntry> inSyncMilestone(const QList<TimelineEntry> &chronology)
{
    static const QString stateChange = codeOf(Message::tr("%1 on %2: %3"));
    QMap<QString, bool> isInSync; // by resource
    QDateTime last;
    for (const TimelineEntry &entry : chronology) {
        if (codeOf(entry.text) != stateChange)
            continue;
        const QString text = logText(entry.text);
        const bool isWhole = text.endsWith(u"UpToDate/UpToDate");
        if (std::exchange(isInSync[text.section(u' ', 0, 0)], isWhole) != isWhole)
            last = entry.at;
    }
    if (isInSync.isEmpty() || std::ranges::count(isInSync, false) > 0)
        return std::nullopt;
    return TimelineEntry{.at = last, .text = Message::tr("Both copies are in sync")};
}
} // namespace

QList<Milestone> milestonesOf(const IncidentRecord &incident)
{
    QList<TimelineEntry> rest = chronologyOf(incident);
    const TimeBasis startBasis
        = incident.origin == IncidentOrigin::Logs ? TimeBasis::Inferred : TimeBasis::Measured;
    QList<TimelineEntry> chosen{{.at = incident.from, .basis = startBasis, .text = incident.title}};
    chosen << restartMilestones(incident);
    if (const std::optional<TimelineEntry> inSync = inSyncMilestone(rest))
        chosen << *inSync;
    const bool hasEnd = incident.until.isValid() && !hasUnknownEnd(incident);
    for (const MessageList &sentences : turningPoints()) {
        const auto first = std::ranges::find_if(rest, [&sentences](const TimelineEntry &entry) {
            return firstWith(sentences, codeOf, codeOf(entry.text)) != nullptr;
        });
        if (first != rest.end() && chosen.size() < maxMilestones - int(hasEnd))
            chosen << rest.takeAt(first - rest.begin());
    }
    if (hasEnd)
        chosen << TimelineEntry{.at = lastRecoveryTime(incident, incident.until),
                                .text = Message::tr("End of the incident")};
    std::ranges::stable_sort(chosen, {}, &TimelineEntry::at);

    QList<Milestone> milestones;
    for (const TimelineEntry &entry : std::as_const(chosen))
        milestones << Milestone{entry};
    for (const TimelineEntry &entry : std::as_const(rest)) {
        const qsizetype next
            = std::ranges::upper_bound(chosen, entry.at, {}, &TimelineEntry::at) - chosen.begin();
        milestones[std::max<qsizetype>(next - 1, 0)].details << entry;
    }
    return milestones;
}
} // namespace Core

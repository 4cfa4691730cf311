// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/keyfigures.h"

#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/replicarestarts.h"

#include <algorithm>

namespace Core
{
Message exactDuration(std::chrono::milliseconds time)
{
    using namespace std::chrono_literals;
    const qint64 seconds = std::chrono::round<std::chrono::seconds>(time).count();
    const bool isRoundNumber = seconds % (seconds < 7200 ? 60 : 3600) == 0;
    if (time < 2min || time >= 48h || isRoundNumber)
        return message("%1", {time});
    if (seconds < 3600)
        return Message::tr("%1 min %2 s", {seconds / 60, seconds % 60});
    return Message::tr("%1 h %2 min", {seconds / 3600, seconds % 3600 / 60});
}

Message statusOf(const IncidentRecord &incident)
{
    if (!incident.until.isValid())
        return Message::tr("Ongoing");
    if (incident.planned)
        return Message::tr("Planned");
    if (hasEndedWithGuestDown(incident))
        return Message::tr("Ended with a guest down");
    return hasUnknownEnd(incident) ? Message::tr("End unknown") : Message::tr("Resolved");
}

Message likelyCauseOf(const IncidentRecord &incident)
{
    if (!incident.cause.isEmpty())
        return incident.cause;
    return incident.planned ? Message::tr("Planned work") : Message::tr("Unknown");
}

Message dataLossFigureText(const IncidentRecord &incident)
{
    if (incident.dataLoss == DataLoss::None)
        return Message::tr("None");
    if (incident.dataLoss == DataLoss::Unknown)
        return Message::tr("Unknown");
    if (Message restarts = replicaRestartsText(incident); !restarts.isEmpty())
        return restarts;
    return incident.dataLossDetail.isEmpty() ? Message::tr("Yes, amount unknown")
                                             : incident.dataLossDetail;
}

Message basisName(TimeBasis basis)
{
    return basis == TimeBasis::Measured ? Message::tr("measured") : Message::tr("inferred");
}

Message eventTextOf(const TimelineEntry &entry, const IncidentRecord &incident)
{
    Message text = entry.text;
    for (Argument &argument : text.args) {
        if (const QString *word = std::get_if<QString>(&argument))
            argument = guestTitle(incident, *word);
    }
    return text;
}

QString sourceOf(const TimelineEntry &entry)
{
    QStringList parts{entry.source, entry.machine};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(", "));
}

std::chrono::milliseconds outageLength(const IncidentOutage &outage, const IncidentRecord &incident,
                                       const QDateTime &now)
{
    QDateTime end = outage.until;
    if (!end.isValid())
        end = incident.until.isValid() ? incident.until : now;
    return std::chrono::milliseconds(std::max<qint64>(0, outage.from.msecsTo(end)));
}

Message outageDuration(const IncidentOutage &outage, const IncidentRecord &incident,
                       const QDateTime &now)
{
    const MessageList length{exactDuration(outageLength(outage, incident, now))};
    if (!outage.until.isValid()) {
        return incident.until.isValid() ? Message::tr("end unknown")
                                        : Message::tr("%1 so far", {length});
    }
    if (outage.mayHaveBegunEarlier())
        return Message::tr("between %1 and %2",
                           {length, MessageList{exactDuration(outage.until - outage.cutOffAt)}});
    if (outage.fromBasis == TimeBasis::Inferred || outage.untilBasis == TimeBasis::Inferred)
        return Message::tr("about %1", {length});
    return length.first();
}

const IncidentOutage *longestOutage(const IncidentRecord &incident, const QDateTime &now)
{
    const auto longest
        = std::ranges::max_element(incident.outages, {}, [&](const IncidentOutage &outage) {
              return outageLength(outage, incident, now);
          });
    return longest == incident.outages.end() ? nullptr : &*longest;
}

Message longestOutageText(const IncidentRecord &incident, const QDateTime &now)
{
    if (const IncidentOutage *outage = longestOutage(incident, now)) {
        return Message::tr("%1: %2",
                           {guestTitle(incident, outage->guest),
                            MessageList{outageDuration(*outage, incident, now)}});
    }
    return incident.type == IncidentType::ClusterUnreachable ? Message::tr("Unknown")
                                                             : Message::tr("No outage recorded");
}

std::optional<std::chrono::milliseconds> overrunOf(const IncidentOutage &outage)
{
    if (!outage.predicted || !outage.until.isValid())
        return std::nullopt;
    return std::chrono::milliseconds(outage.from.msecsTo(outage.until)) - *outage.predicted;
}

Message predictedRangeText(const IncidentOutage &outage)
{
    if (!outage.predicted)
        return {};
    const MessageList most{exactDuration(*outage.predicted)};
    if (!outage.predictedLeast)
        return Message::tr("at most %1", {most});
    return Message::tr("%1 to %2", {MessageList{exactDuration(*outage.predictedLeast)}, most});
}

Message failoverTimeText(const IncidentRecord &incident)
{
    const auto worst = std::ranges::max_element(incident.outages, {}, overrunOf);
    if (worst == incident.outages.end() || !overrunOf(*worst))
        return Message::tr("Nothing to compare");
    return Message::tr("%1 (predicted: %2)",
                       {MessageList{outageDuration(*worst, incident, worst->until)},
                        MessageList{predictedRangeText(*worst)}});
}

QList<TimelineEntry> chronologyOf(const IncidentRecord &incident)
{
    QList<TimelineEntry> entries = incident.causeEvidence;
    entries.removeIf([&](const TimelineEntry &entry) { return incident.timeline.contains(entry); });
    entries += incident.timeline;
    std::ranges::stable_sort(entries, {}, &TimelineEntry::at);
    return entries;
}
} // namespace Core

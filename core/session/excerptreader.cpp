// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/excerptreader.h"

#include "core/action/engine/actionreach.h"
#include "core/action/engine/actionshell.h"
#include "core/base/whendone.h"
#include "core/incidents/incidentmerge.h"
#include "core/incidents/incidentstore.h"
#include "core/incidents/logs/loggedsymptoms.h"

#include <QThreadPool>

#include <algorithm>

namespace Core
{
namespace
{
constexpr int maxExcerptAgeDays = 30;

Expected<QList<IncidentRecord>> excerptsIn(const Expected<CommandOutput> &output,
                                           const ExcerptReader::Request &request,
                                           const QList<IncidentRecord> &records)
{
    if (!output)
        return tl::unexpected(output.error());
    Expected<QList<LogLine>> lines = parseLogLines(request.redactor(output->out));
    if (!lines)
        return tl::unexpected(lines.error());
    for (LogLine &line : *lines)
        line.at = line.at - request.clockAhead;
    QList<IncidentRecord> additions;
    for (const IncidentRecord &record : records) {
        if (const QList<TimelineEntry> entries = excerptsFor(record, request.node, *lines);
            !entries.isEmpty())
            additions << excerptOnlyRecord(record, entries);
    }
    return additions;
}
} // namespace

QList<IncidentRecord> ExcerptReader::unreadIncidents(const Request &request) const
{
    const auto isFromNode = [&request](const TimelineEntry &entry) {
        return isLogExcerpt(entry) && entry.machine == request.node.text();
    };
    QList<IncidentRecord> unread;
    qsizetype considered = 0;
    QList<IncidentRecord> records = m_incidents.records();
    // Symptoms are sorted last, so that they do not use up the limit before the outages.
    std::ranges::stable_sort(records, std::less(), isSymptomIncident);
    std::ranges::stable_sort(records, std::less(), &IncidentRecord::planned);
    for (const IncidentRecord &record : std::as_const(records)) {
        // A problem that was already there when monitoring began has no known start.
        const bool hasKnownStart
            = record.origin == IncidentOrigin::Logs || record.before.at.isValid();
        // The logs show that a stop was orderly, but not that it was intended.
        const bool wasIntended = record.planned && record.origin != IncidentOrigin::Logs;
        if (wasIntended || !hasKnownStart || record.from.daysTo(request.now) > maxExcerptAgeDays)
            continue;
        if (++considered > maxExcerptedIncidents)
            break;
        const bool isComplete
            = record.until.isValid() && std::ranges::any_of(record.timeline, isFromNode);
        if (!isComplete && !m_read.contains({record.id, request.node}))
            unread << record;
    }
    return unread;
}

void ExcerptReader::read(const Request &request,
                         const std::function<void(const Expected<void> &)> &done)
{
    const QList<IncidentRecord> records = unreadIncidents(request);
    if (records.isEmpty())
        return done({});
    QList<ExcerptPeriod> periods;
    for (const IncidentRecord &record : records) {
        const ExcerptPeriod period = excerptPeriodOf(record);
        periods << ExcerptPeriod{period.from + request.clockAhead,
                                 period.until + request.clockAhead};
    }
    const MachineContext context = m_reach.context(request.node);
    const Command command
        = logExcerptCommand(periods, request.now + request.clockAhead, context.rootPrefix);
    const auto parse = [request, records](const Expected<CommandOutput> &output) {
        return excerptsIn(output, request, records);
    };
    whenDone(m_reach.transport(request.node)
                 ->run(wrappedForTransport(command, context, m_reach.sudo(request.node)))
                 .then(QThreadPool::globalInstance(), parse),
             this,
             [this, request, records, done](const Expected<QList<IncidentRecord>> &additions) {
                 if (!additions)
                     return done(tl::unexpected(additions.error()));
                 for (const IncidentRecord &record : records) {
                     if (excerptPeriodOf(record).until < request.now)
                         m_read.insert({record.id, request.node});
                 }
                 m_incidents.merge(*additions);
                 done({});
             });
}
} // namespace Core

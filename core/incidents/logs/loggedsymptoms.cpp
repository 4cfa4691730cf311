// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/loggedsymptoms.h"

#include "core/incidents/incidentidentity.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/logs/logtimeline.h"
#include "core/incidents/logs/nodestops.h"
#include "core/incidents/logs/separations.h"
#include "core/model/facts/firstof.h"
#include "core/parse/logrules.h"
#include "core/parse/statedfaults.h"
#include "core/parse/symptoms.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr auto symptomActsWithin = 2min;
constexpr auto symptomFollowUpWindow = 10min; // after the start of an incident
constexpr auto symptomRepeatsWithin = 30min; // the scheduler repeats its warnings every 15 min
constexpr auto loggedBeforeRestart = 10s;
constexpr qsizetype lastingSymptomLines = 3; // within symptomActsWithin
// A symptom that causes more incidents than this is routine on this cluster.
constexpr int maxIncidentsPerSymptom = 3;
constexpr int maxSymptomsPerIncident = 20;
constexpr qsizetype maxSymptomIncidents = 20; // the newest are kept
constexpr QLatin1StringView symptomProblem("logs.symptom:");

// Returns a key that is equal for all repeats of a line.
QString keyOfSymptom(const LogEvent &event)
{
    static const QRegularExpression numbers(uR"(^\[[ \d.]+\]|[\da-f]*\d[\da-f]*| )"_s);
    return event.machine.text() + event.program + QString(event.text).remove(numbers);
}

// A remote node is also "lost" when it is stopped on request.
bool reportsLossOfOtherMachine(const LogEvent &event, const LogContext &context)
{
    if (!event.text.contains(u"state is now lost"))
        return false;
    static const QRegularExpression separator(uR"([^\w-]+)"_s);
    const QStringList words = event.text.split(separator);
    return std::ranges::none_of(context.nodes, [&words](const NodeName &node) {
        return words.contains(node.text().section(u'.', 0, 0));
    });
}

// Returns nullopt if the event is not a failure, or always has an incident of its own.
std::optional<SymptomWeight> weightOfEvent(const LogEvent &event, const LogContext &context)
{
    switch (event.kind) {
    case LogEventKind::Symptom:
        if (reportsLossOfOtherMachine(event, context))
            return std::nullopt;
        return symptomWeightOf(event.program, event.text);
    case LogEventKind::OwnFenceReported:
        return SymptomWeight::Grave;
    case LogEventKind::LinkDown:
    case LogEventKind::InterfaceDown:
    case LogEventKind::Stalled:
    case LogEventKind::TokenLost:
    case LogEventKind::QuorumLost:
    case LogEventKind::FenceAgentError:
    case LogEventKind::WatchdogExpired:
        return SymptomWeight::Ordinary;
    case LogEventKind::FenceRequested:
        if (context.nodes.contains(event.node))
            return SymptomWeight::Ordinary;
        return std::nullopt;
    case LogEventKind::GuestStartFailed:
        if (isHaManager(event.program) || event.detail.contains(u"already running")
            || event.detail.contains(u"is locked"))
            return std::nullopt;
        return SymptomWeight::Ordinary;
    default:
        break;
    }
    const std::optional<StatedFault> fault = faultReportedBy(event);
    if (!fault || !fault->problem.isEmpty())
        return std::nullopt;
    return fault->effect == FaultEffect::Shutdown ? SymptomWeight::Grave : SymptomWeight::Ordinary;
}

// The periods in which a node starts, stops, or is without its cluster service.
class ServiceTransitions
{
public:
    explicit ServiceTransitions(const LogEvents &events)
    {
        for (const LogEvent &event : events) {
            if (isNodeRestart(event) || event.kind == LogEventKind::ShutdownRequested
                || event.kind == LogEventKind::MembershipStopped
                || event.kind == LogEventKind::LoggingStopped)
                m_changes[event.machine] << event;
        }
    }

    bool include(const LogEvent &event) const
    {
        const LogEvents changes = m_changes.value(event.machine);
        const auto next = std::ranges::upper_bound(changes, event.at, std::less(), &LogEvent::at);
        if (next != changes.end()) {
            const std::chrono::seconds lead
                = isNodeRestart(*next) ? loggedBeforeRestart : symptomActsWithin;
            if (next->at - event.at <= lead)
                return true;
        }
        if (next == changes.begin())
            return false;
        const LogEvent &last = *std::prev(next);
        return last.kind == LogEventKind::MembershipStopped
            || event.at - last.at <= symptomActsWithin;
    }

private:
    QMap<NodeName, LogEvents> m_changes;
};

// Drops the routine symptoms. `candidates` must be in chronological order.
LogEvents notableSymptoms(const LogEvents &candidates, const LogEvents &events,
                          const LogContext &context)
{
    const ServiceTransitions transitions(events);
    QHash<QString, QList<QDateTime>> sporadic;
    LogEvents notable;
    for (const LogEvent &event : candidates) {
        const std::optional<SymptomWeight> weight = weightOfEvent(event, context);
        if (!weight || (*weight != SymptomWeight::Grave && transitions.include(event)))
            continue;
        if (*weight == SymptomWeight::Sporadic) {
            QList<QDateTime> &times = sporadic[keyOfSymptom(event)];
            times << event.at;
            if (times.size() < lastingSymptomLines
                || event.at - times.at(times.size() - lastingSymptomLines) > symptomActsWithin)
                continue;
        }
        notable << event;
    }
    return notable;
}

bool concernsMembership(const IncidentRecord &record)
{
    return familyOf(record.type) == IncidentFamily::Membership
        || record.type == IncidentType::Maintenance;
}

// The absence of a node has effects for as long as it lasts. Other incidents must not hide an
// unrelated fault for days.
bool isWithinIncidentPeriod(const QDateTime &time, const IncidentRecord &record)
{
    if (record.from - time > symptomActsWithin)
        return false;
    if (concernsMembership(record))
        return !record.until.isValid() || time - record.until <= recoveryAfterRejoin;
    return time - record.from <= symptomFollowUpWindow
        || (record.until.isValid() && std::chrono::abs(time - record.until) <= symptomActsWithin);
}

// Returns null if no incident was in progress at that time.
IncidentRecord *incidentNearestTo(const QDateTime &time, QList<IncidentRecord> &records)
{
    IncidentRecord *nearest = nullptr;
    for (IncidentRecord &record : records) {
        if (!isWithinIncidentPeriod(time, record))
            continue;
        if (!nearest
            || std::chrono::abs(time - record.from) < std::chrono::abs(time - nearest->from))
            nearest = &record;
    }
    return nearest;
}

// Adds each distinct message once to a record's timeline, up to the limit.
class SymptomQuotes
{
public:
    void add(IncidentRecord &record, const LogEvent &event, const LogContext &context)
    {
        QSet<QString> &quoted = m_quoted[record.id];
        const QString key = keyOfSymptom(event);
        if (quoted.size() >= maxSymptomsPerIncident || quoted.contains(key))
            return;
        quoted << key;
        if (!firstWith(record.timeline, &TimelineEntry::quote, event.text))
            record.timeline << timelineEntryOf(event, context);
    }

private:
    QHash<QString, QSet<QString>> m_quoted; // by record
};

// Returns the symptoms that belong to no record.
LogEvents quoteInIncidents(QList<IncidentRecord> &records, const LogEvents &symptoms,
                           const LogContext &context)
{
    SymptomQuotes quotes;
    QHash<QString, QDateTime> lastExplained;
    LogEvents unexplained;
    for (const LogEvent &event : symptoms) {
        const bool isUnknown = event.kind == LogEventKind::Symptom;
        const QString key = keyOfSymptom(event);
        const QDateTime previous = lastExplained.value(key);
        if (IncidentRecord *record = incidentNearestTo(event.at, records)) {
            // The timeline of a node's absence already has the known events.
            if (isUnknown || !concernsMembership(*record))
                quotes.add(*record, event, context);
        } else if (!isUnknown || !previous.isValid()
                   || event.at - previous > symptomRepeatsWithin) {
            unexplained << event;
            continue;
        }
        lastExplained.insert(key, event.at);
    }
    return unexplained;
}

IncidentRecord incidentOfSymptoms(const LogEvents &series, const LogContext &context)
{
    const LogEvent &first = series.first();
    const QString node = first.machine.text();
    IncidentRecord record = loggedIncident(IncidentType::Problem, first, first.at);
    record.subject = node;
    record.problems = {QString(symptomProblem) + node};
    record.until = series.last().at;
    record.title = Message::tr("Fault logged on %1", {node});
    record.cause = Message::tr("%2 on %1 logged: %3", {node, first.program, first.text});
    record.causeEvidence = {timelineEntryOf(first, context)};
    SymptomQuotes quotes;
    for (const LogEvent &event : series)
        quotes.add(record, event, context);
    record.timeline << unloggedEndEntry(record.until);
    record.nextStep = Message::tr("The logs do not show a repair. Check that the fault is gone.");
    return record;
}
} // namespace

LogEvents takeSymptoms(LogEvents &events)
{
    LogEvents symptoms;
    LogEvents others;
    for (const LogEvent &event : std::as_const(events))
        (event.kind == LogEventKind::Symptom ? symptoms : others) << event;
    events = others;
    return symptoms;
}

void addSymptoms(QList<IncidentRecord> &records, LogEvents symptoms, const LogEvents &events,
                 const LogContext &context)
{
    for (const LogEvent &event : events) {
        if (weightOfEvent(event, context))
            symptoms << event;
    }
    std::ranges::stable_sort(symptoms, std::less(), &LogEvent::at);
    const LogEvents unexplained
        = quoteInIncidents(records, notableSymptoms(symptoms, events, context), context);

    QList<LogEvents> all;
    QHash<QString, int> openings;
    for (const LogEvent &event : unexplained) {
        // Skips recent symptoms, because their effect may still follow and a stored incident cannot
        // be withdrawn.
        if (context.now - event.at <= 2 * symptomActsWithin)
            break;
        if (!all.isEmpty() && event.at - all.last().last().at <= symptomRepeatsWithin)
            all.last() << event;
        else if (++openings[keyOfSymptom(event)] <= maxIncidentsPerSymptom
                 || event.kind != LogEventKind::Symptom)
            all.append(LogEvents{event});
    }
    for (const LogEvents &series : all.last(std::min(all.size(), maxSymptomIncidents)))
        records << incidentOfSymptoms(series, context);
}

bool isSymptomIncident(const IncidentRecord &record)
{
    return record.problems.value(0).startsWith(symptomProblem);
}

bool repeatsKnownIncident(const IncidentRecord &record, const QList<IncidentRecord> &stored)
{
    const auto explains = [&record](const IncidentRecord &known) {
        if (known.origin == IncidentOrigin::Logs)
            return false;
        const bool isDuringPlan = known.planned && known.from <= record.from
            && known.until.isValid() && record.from <= known.until;
        return isDuringPlan || std::chrono::abs(known.from - record.from) <= symptomActsWithin;
    };
    return isSymptomIncident(record) && std::ranges::any_of(stored, explains);
}
} // namespace Core

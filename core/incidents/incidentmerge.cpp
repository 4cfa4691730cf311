// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentmerge.h"

#include "core/incidents/incidentsummary.h"
#include "core/incidents/outagemerge.h"
#include "core/incidents/replicarestarts.h"
#include "core/model/facts/firstof.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <tuple>
#include <vector>

namespace Core
{
namespace
{
using namespace std::chrono_literals;
using std::chrono::milliseconds;

constexpr milliseconds lateStartThreshold = 60s;
constexpr const char *excerptSentence = QT_TRANSLATE_NOOP("Core", "Logged on %1 by %2");
constexpr const char *excerptsCutSentence
    = QT_TRANSLATE_NOOP("Core", "Further warnings from %1 are not quoted");

bool isSameEntry(const TimelineEntry &a, const TimelineEntry &b)
{
    const auto sameArgument = [](const Argument &left, const Argument &right) {
        return std::holds_alternative<QDateTime>(left) || left == right;
    };
    if (a.machine != b.machine || a.source != b.source
        || timeBetween(a.at, b.at) > observerTimeTolerance)
        return false;
    if (isLogExcerpt(a) && a.quote != b.quote)
        return false;
    return qstrcmp(a.text.source, b.text.source) == 0
        && std::ranges::equal(a.text.args, b.text.args, sameArgument);
}

void addAnnotations(IncidentRecord &record, const IncidentRecord &other)
{
    const auto order
        = [](const IncidentNote &note) { return std::tie(note.at, note.author, note.text); };
    for (const IncidentNote &note : other.notes) {
        if (!record.notes.contains(note))
            record.notes << note;
    }
    std::ranges::sort(record.notes, {}, order);
    const std::optional<IncidentNote> &theirs = other.acknowledgement;
    if (theirs && (!record.acknowledgement || order(*theirs) < order(*record.acknowledgement)))
        record.acknowledgement = theirs;
}

bool hasBetterCause(const IncidentRecord &other, const IncidentRecord &record)
{
    if (record.type != other.type)
        return isEscalation(record.type, other.type);
    const bool observedStart = other.from.msecsTo(record.from) > lateStartThreshold.count();
    return !other.cause.isEmpty() && (record.cause.isEmpty() || observedStart);
}

// The logs infer when a node failed, which never overrides an audited or observed start. They can
// prove an earlier start only by a line that was written well before it.
bool takesPrecedenceOverLogs(const IncidentRecord &record, const IncidentRecord &other)
{
    if (record.origin == IncidentOrigin::Logs || other.origin != IncidentOrigin::Logs)
        return false;
    const bool provesEarlierStart = !other.causeEvidence.isEmpty()
        && std::ranges::all_of(other.causeEvidence, [&record](const TimelineEntry &entry) {
               return entry.at.msecsTo(record.from) > lateStartThreshold.count();
           });
    return record.planned || (record.before.at.isValid() && !provesEarlierStart);
}

// Every outage was already recorded while the node's failure was being observed live.
QList<IncidentOutage> outagesThatFillGaps(const IncidentRecord &watched,
                                          const IncidentRecord &logged)
{
    if (familyOf(watched.type) != IncidentFamily::Membership || !watched.before.at.isValid())
        return logged.outages;
    QList<IncidentOutage> outages = logged.outages;
    outages.removeIf([&watched](const IncidentOutage &outage) {
        const auto isKnown = [&outage](const IncidentOutage &candidate) {
            return isSameOutage(candidate, outage);
        };
        return outage.from <= lastActivityOf(watched) && !firstOf(watched.outages, isKnown);
    });
    return outages;
}

void completeDataLoss(IncidentRecord &record, const IncidentRecord &other)
{
    record.announcedLosses << other.announcedLosses;
    record.announcedLosses.removeDuplicates();
    if (std::exchange(record.dataLossIsObserved,
                      record.dataLossIsObserved || other.dataLossIsObserved))
        return;
    const bool isBetter = other.dataLossIsAudited == record.dataLossIsAudited
        ? other.dataLoss > record.dataLoss
        : other.dataLossIsAudited;
    // "None" may date from before the data was put at risk.
    const bool isStillAtRisk = record.dataLoss == DataLoss::Unknown
        && (!record.dataLossDetail.isEmpty()
            || (record.origin == IncidentOrigin::Observed && record.id == other.id));
    if ((!isBetter && !other.dataLossIsObserved)
        || (isStillAtRisk && other.dataLoss == DataLoss::None && !other.dataLossIsAudited))
        return;
    record.dataLoss = other.dataLoss;
    record.dataLossDetail = other.dataLossDetail;
    record.dataLossIsAudited = other.dataLossIsAudited;
}

// `record` takes precedence where both have a value.
IncidentRecord withMissingFields(IncidentRecord record, const IncidentRecord &other)
{
    const bool keepsStart = takesPrecedenceOverLogs(record, other);
    const bool keepsClassification
        = keepsStart && (record.planned || !isEscalation(record.type, other.type));
    if (!keepsClassification && hasBetterCause(other, record)) {
        record.type = other.type;
        record.subject = other.subject;
        record.title = other.title;
        record.cause = other.cause;
        record.causeEvidence = other.causeEvidence;
        record.causeIsStated = other.causeIsStated;
        record.planned = other.planned;
    }
    if (!keepsClassification)
        record.severity = std::max(record.severity, other.severity);
    addOutages(record.outages, keepsStart ? outagesThatFillGaps(record, other) : other.outages);
    if (!keepsStart)
        record.from = std::min(record.from, other.from);
    const bool keepsEnd = keepsStart && std::ranges::none_of(record.timeline, isUnobservedEnd);
    if (other.until.isValid()
        && (!record.until.isValid() || (other.until > record.until && !keepsEnd)))
        record.until = other.until;
    completeDataLoss(record, other);
    for (const auto moment :
         {&IncidentRecord::before, &IncidentRecord::during, &IncidentRecord::after}) {
        if (!(record.*moment).at.isValid())
            record.*moment = other.*moment;
    }
    if (record.drill.isEmpty())
        record.drill = other.drill;
    if (record.problems.isEmpty())
        record.problems = other.problems;
    QMap<QString, QString> names = other.guestNames;
    names.insert(record.guestNames);
    record.guestNames = names;
    addTimelineEntries(record.timeline, other.timeline);
    noteReplicaRestarts(record);
    addAnnotations(record, other);
    return record;
}

void mergeIncidentCause(IncidentRecord &record, const IncidentRecord &other)
{
    // A single log line only shows that the node vanished. Its BMC may have reported more.
    const bool isBetter = other.causeIsStated
        || (!record.causeIsStated && (record.cause.isEmpty() || other.causeEvidence.size() > 1));
    // The node may be fenced again before the incident ends, as when its replacement is tested.
    constexpr qint64 lossIsLoggedWithin = 90; // seconds
    const bool isLaterEvent = familyOf(record.type) == IncidentFamily::Membership
        && !record.cause.isEmpty() && record.from.secsTo(other.from) > lossIsLoggedWithin;
    if (other.type != record.type || other.cause.isEmpty() || record.planned || !isBetter
        || isLaterEvent)
        return;
    record.cause = other.cause;
    record.causeEvidence = other.causeEvidence;
    record.causeIsStated = other.causeIsStated;
}

IncidentRecord withObservation(const IncidentRecord &known, const IncidentRecord &observed)
{
    IncidentRecord record = withMissingFields(observed, known);
    if (known.until.isValid() || (known.causeIsStated && !observed.causeIsStated))
        mergeIncidentCause(record, known); // the known cause may come from the logs
    if (observed.origin == IncidentOrigin::Observed && !observed.until.isValid())
        record.until = {};
    return record;
}

// The next replication replaces the snapshots that these times were read from.
void keepReplicaTimes(IncidentRecord &logged, const IncidentRecord &known)
{
    for (IncidentOutage &outage : logged.outages) {
        const IncidentOutage *earlier
            = firstOf(known.outages, [&outage](const IncidentOutage &candidate) {
                  return candidate.replicaAt.isValid() && isSameOutage(candidate, outage);
              });
        if (earlier)
            outage.replicaAt = earlier->replicaAt;
    }
    noteReplicaRestarts(logged);
}

IncidentRecord withLoggedEnd(IncidentRecord known, const IncidentRecord &logged)
{
    clearUnknownEnd(known);
    return withMissingFields(known, logged);
}

QSet<QString> machinesQuotedIn(const IncidentRecord &record)
{
    QSet<QString> machines;
    for (const TimelineEntry &entry : record.timeline) {
        if (!entry.machine.isEmpty() && !isLogExcerpt(entry))
            machines << entry.machine;
    }
    return machines;
}

// A later reading of the logs corrects an earlier one, unless the logs were rotated in between, or
// it lacks the log of a node.
IncidentRecord withNewerLogRecord(const IncidentRecord &known, IncidentRecord logged)
{
    QList<TimelineEntry> excerpts = known.timeline;
    excerpts.removeIf(std::not_fn(isLogExcerpt));
    const bool hasNewOutages = logged.outages.size() > known.outages.size();
    const bool isLessComplete = !logged.until.isValid()
        || logged.timeline.size() < known.timeline.size() - excerpts.size();
    const bool addsEnd = hasUnknownEnd(known) && logged.until.isValid() && !hasUnknownEnd(logged);
    const bool lacksNode = !machinesQuotedIn(logged).contains(machinesQuotedIn(known));
    if (known.until.isValid() && (lacksNode || (!hasNewOutages && isLessComplete)))
        return addsEnd ? withLoggedEnd(known, logged) : known;
    addAnnotations(logged, known);
    logged.guestNames.insert(known.guestNames); // a guest may have been deleted since
    keepReplicaTimes(logged, known);
    if (!excerpts.isEmpty())
        addTimelineEntries(logged.timeline, excerpts);
    return logged;
}

IncidentRecord mergedWithLogRecord(const IncidentRecord &known, IncidentRecord logged)
{
    if (logged.title.isEmpty() && !logged.timeline.isEmpty()
        && std::ranges::all_of(logged.timeline, isLogExcerpt)) {
        IncidentRecord record = known;
        addTimelineEntries(record.timeline, logged.timeline);
        return record;
    }
    if (known.origin == IncidentOrigin::Logs)
        return withNewerLogRecord(known, logged);
    const bool addsNoEnd = hasUnknownEnd(logged) && logged.until <= known.until;
    logged.timeline.removeIf([](const TimelineEntry &entry) { return entry.quote.isEmpty(); });
    IncidentRecord record = withMissingFields(known, logged);
    if (logged.until.isValid() && !addsNoEnd)
        record.timeline.removeIf(isUnobservedEnd);
    if (known.until.isValid() || logged.causeIsStated)
        mergeIncidentCause(record, logged); // the logs show more than snapshots do
    if (!known.until.isValid())
        record.until = {};
    return record;
}

IncidentRecord withReceivedRecord(const IncidentRecord &known, const IncidentRecord &received)
{
    if (known.origin != IncidentOrigin::Observed)
        return withMissingFields(received, known);
    IncidentRecord record = withMissingFields(known, received);
    if (!known.until.isValid())
        record.until = {};
    return record;
}

IncidentRecord changedRecord(const IncidentRecord &known, const IncidentChange &change)
{
    IncidentRecord record = known;
    if (change.kind == IncidentChange::Kind::Annotate)
        addAnnotations(record, change.record);
    else if (change.kind == IncidentChange::Kind::Observe)
        record = withObservation(known, change.record);
    else if (change.record.origin == IncidentOrigin::Logs)
        record = mergedWithLogRecord(known, change.record);
    else
        record = withReceivedRecord(known, change.record);
    record.id = known.id;
    return record;
}
} // namespace

TimelineEntry logExcerpt(const QDateTime &at, const NodeName &node, const QString &program,
                         const QString &text)
{
    return {.at = at,
            .basis = text.isEmpty() ? TimeBasis::Inferred : TimeBasis::Measured,
            .text = text.isEmpty() ? message(excerptsCutSentence, {node.text()})
                                   : message(excerptSentence, {node.text(), program}),
            .source = program,
            .machine = node.text(),
            .quote = text};
}

bool isLogExcerpt(const TimelineEntry &entry)
{
    return qstrcmp(entry.text.source, excerptSentence) == 0
        || qstrcmp(entry.text.source, excerptsCutSentence) == 0;
}

IncidentRecord excerptOnlyRecord(const IncidentRecord &known, const QList<TimelineEntry> &excerpts)
{
    return {.id = known.id,
            .type = known.type,
            .subject = known.subject,
            .origin = IncidentOrigin::Logs,
            .from = known.from,
            .until = known.until,
            .timeline = excerpts};
}

void addTimelineEntries(QList<TimelineEntry> &timeline, const QList<TimelineEntry> &entries)
{
    // Each entry matches once, so that an event that really repeats is kept.
    std::vector<bool> matched(size_t(timeline.size()));
    for (const TimelineEntry &entry : entries) {
        size_t i = 0;
        while (i < matched.size() && (matched[i] || !isSameEntry(timeline.at(qsizetype(i)), entry)))
            ++i;
        if (i < matched.size())
            matched[i] = true;
        else
            timeline << entry;
    }
    std::stable_sort(timeline.begin(), timeline.end(),
                     [](const TimelineEntry &a, const TimelineEntry &b) { return a.at < b.at; });
    // Without this, each short monitoring session during a long incident would add an entry.
    const Message stopped = monitoringStoppedEntry({}).text;
    for (qsizetype i = timeline.size() - 1; i > 0; --i) {
        if (timeline.at(i).text == stopped && timeline.at(i - 1).text == stopped)
            timeline.removeAt(i - 1);
    }
}

const IncidentRecord *applyChange(QList<IncidentRecord> &records, const IncidentChange &change)
{
    const IncidentRecord *known = findIncident(records, change.record);
    if (!known && change.kind == IncidentChange::Kind::Annotate)
        return nullptr;
    const IncidentRecord record = known ? changedRecord(*known, change) : change.record;
    if (known && record == *known)
        return nullptr;
    if (known)
        records.removeAt(known - records.constData());
    const auto place
        = std::ranges::lower_bound(records, record.from, std::greater(), &IncidentRecord::from);
    return &*records.insert(place, record);
}

void sortIncidents(QList<IncidentRecord> &records)
{
    std::ranges::sort(records, [](const IncidentRecord &a, const IncidentRecord &b) {
        return std::tie(a.from, a.id) > std::tie(b.from, b.id);
    });
}
} // namespace Core

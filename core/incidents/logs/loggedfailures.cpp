// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/loggedfailures.h"

#include "core/incidents/logs/logtimeline.h"
#include "core/model/facts/firstof.h"
#include "core/parse/logrules.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto failuresRepeatWithin = 10min;
constexpr auto failureLeadTime = 30s;
constexpr auto fenceFollowsWithin = 2min;

struct LoggedFailure {
    LogEvent event;
    const LoggedOutage *outage = nullptr; // the outage that it started
};

struct FailureSeries {
    LogEvents failures;
    QList<const LoggedOutage *> outages;
};

bool isPartOfSeparation(const LogEvent &failure, const QList<LoggedOutage> &outages,
                        const QList<Separation> &separations)
{
    const bool isDuringOutage
        = std::ranges::any_of(outages, [&failure](const LoggedOutage &logged) {
              const IncidentOutage &outage = logged.outage;
              return logged.separation && outage.guest == failure.subject
                  && outage.from <= failure.at
                  && (!outage.until.isValid() || failure.at <= outage.until);
          });
    return isDuringOutage
        || std::ranges::any_of(separations, [&failure](const Separation &separation) {
               const bool ledToFence = separation.node == failure.machine
                   && separation.statedFenceReason() && separation.covers(failure.at, 2min, 0s);
               return ledToFence || separation.covers(failure.at, failureLeadTime, 0s);
           });
}

QList<LoggedFailure> failuresIn(const LogEvents &events, const QList<LoggedOutage> &outages,
                                const QList<Separation> &separations)
{
    QList<LoggedFailure> failures;
    for (const LoggedOutage &logged : outages) {
        if (logged.failure && !logged.separation)
            failures << LoggedFailure{*logged.failure, &logged};
    }
    for (const LogEvent &event : events) {
        if (isFailedOperation(event) && isHaManager(event.program)
            && !isPartOfSeparation(event, outages, separations))
            failures << LoggedFailure{event};
    }
    std::ranges::stable_sort(failures, std::less(),
                             [](const LoggedFailure &item) { return item.event.at; });
    return failures;
}

// Whether the logs were read between the decision to fence and the loss of the node. The node's
// incident will include this failure.
bool isFenceStillPending(const LogEvent &failure, const LogEvents &log, const LogContext &context)
{
    return context.now - failure.at <= fenceFollowsWithin
        && std::ranges::any_of(log, [&failure](const LogEvent &event) {
               return event.kind == LogEventKind::FenceDecided && event.node == failure.machine
                   && event.at >= failure.at;
           });
}

bool continuesSeries(const FailureSeries &series, const LogEvent &failure)
{
    QDateTime last = series.failures.last().at;
    if (!series.outages.isEmpty()) {
        const QDateTime restarted = series.outages.last()->outage.until;
        last = restarted.isValid() ? std::max(last, restarted) : failure.at;
    }
    return failure.at - last <= failuresRepeatWithin;
}

bool isOutOfMemoryKill(const LogEvent &failure)
{
    return failure.text.contains(u"oom-kill:");
}

// Finds the recovery from a failure without a guest outage. Returns null if the logs show none.
const LogEvent *findRecoveryEvent(const LogEvent &failure, const LogEvents &log,
                                  const LogContext &context)
{
    const bool staysDown
        = failure.kind == LogEventKind::GuestStartFailed && !context.isGuest(failure.subject);
    return firstOf(log, [&](const LogEvent &event) {
        return event.kind == LogEventKind::GuestStarted && event.subject == failure.subject
            && event.at >= failure.at && isPromotionResult(event) == isPromotionResult(failure)
            && (staysDown || event.at - failure.at <= failuresRepeatWithin);
    });
}

IncidentRecord incidentOfSeries(const FailureSeries &series, const LogEvents &log,
                                const LogContext &context)
{
    const LogEvent &first = series.failures.first();
    IncidentRecord record = loggedIncident(IncidentType::GuestFailure, first, first.at);
    record.subject = first.subject;
    record.severity = series.outages.isEmpty() ? VerdictState::Warning : VerdictState::Bad;
    record.until = series.failures.last().at;
    record.title = Message::tr("%1 failed", {context.titleOfGuest(first.subject)});
    record.cause = causeOfFailure(first, context);
    record.causeIsStated = !first.detail.isEmpty() || isOutOfMemoryKill(first);
    record.causeEvidence = {timelineEntryOf(first, context)};
    LogEvents events = series.failures;
    if (const LogEvent *recovery = series.outages.isEmpty()
            ? findRecoveryEvent(series.failures.last(), log, context)
            : nullptr) {
        record.until = recovery->at;
        events << *recovery;
    }
    for (const LoggedOutage *logged : series.outages) {
        record.outages << logged->outage;
        record.from = std::min(record.from, logged->outage.from);
        record.until = logged->outage.until.isValid() ? std::max(record.until, logged->outage.until)
                                                      : QDateTime();
        if (logged->restart)
            events << *logged->restart;
    }
    addGuestNames(record, context);
    std::ranges::stable_sort(events, std::less(), &LogEvent::at);
    record.timeline = timelineOf(events, context);
    return record;
}
} // namespace

Message causeOfFailure(const LogEvent &failure, const LogContext &context)
{
    const QList<Argument> arguments{context.titleOfGuest(failure.subject), failure.machine.text(),
                                    failure.detail};
    if (isOutOfMemoryKill(failure))
        return Message::tr("The out-of-memory killer of %2 stopped %1.", arguments.first(2));
    if (failure.detail.isEmpty()) {
        return failure.kind == LogEventKind::GuestStartFailed
            ? Message::tr("%1 failed to start on %2.", arguments.first(2))
            : Message::tr("%1 stopped unexpectedly while %2 kept running.", arguments.first(2));
    }
    if (isPromotionResult(failure))
        return Message::tr("The promotion of %1 failed on %2: %3", arguments);
    if (isDemotionResult(failure))
        return Message::tr("The demotion of %1 failed on %2: %3", arguments);
    if (failure.kind == LogEventKind::GuestStartFailed)
        return Message::tr("%1 failed to start on %2: %3", arguments);
    if (failure.kind == LogEventKind::GuestStopFailed)
        return Message::tr("%1 failed to stop on %2: %3", arguments);
    if (isMigrationResult(failure))
        return Message::tr("The migration of %1 failed on %2: %3", arguments);
    return Message::tr("The monitor of %1 failed on %2: %3", arguments);
}

QList<IncidentRecord> resourceFailuresIn(const LogEvents &events,
                                         const QList<LoggedOutage> &outages,
                                         const QList<Separation> &separations,
                                         const LogContext &context)
{
    QMap<QString, QList<FailureSeries>> bySubject;
    for (const LoggedFailure &failure : failuresIn(events, outages, separations)) {
        QList<FailureSeries> &all = bySubject[failure.event.subject];
        if (all.isEmpty() || !continuesSeries(all.last(), failure.event))
            all << FailureSeries();
        all.last().failures << failure.event;
        if (failure.outage)
            all.last().outages << failure.outage;
    }
    QList<IncidentRecord> records;
    for (const QList<FailureSeries> &all : std::as_const(bySubject)) {
        for (const FailureSeries &series : all) {
            if (!isFenceStillPending(series.failures.first(), events, context))
                records << incidentOfSeries(series, events, context);
        }
    }
    return records;
}
} // namespace Core

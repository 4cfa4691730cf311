// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/guestfailures.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/problem.h"
#include "core/stack/pve/clustertasks.h"

#include <QHash>

#include <algorithm>

namespace Core
{
namespace
{
constexpr qint64 failureRetentionSeconds = 24LL * 3600; // seconds

struct LastAttempts {
    const ClusterTask *power = nullptr; // a start or a stop
    const ClusterTask *migration = nullptr;
    QDateTime started; // the last successful start
    bool destroyed = false; // older tasks were about another guest with this id
};

std::optional<FailedOperation> operationOf(const PveTask &task)
{
    const QString &type = task.type;
    if (type == u"qmstart" || type == u"vzstart")
        return FailedOperation::Start;
    if (type == u"qmstop" || type == u"vzstop" || type == u"qmshutdown" || type == u"vzshutdown")
        return FailedOperation::Stop;
    if (type == u"qmigrate" || type == u"vzmigrate")
        return FailedOperation::Migration;
    return std::nullopt;
}

bool taskSucceeded(const PveTask &task)
{
    return task.state == PveTaskState::Succeeded || task.state == PveTaskState::Warnings;
}

QHash<int, LastAttempts> lastAttemptsIn(const QList<ClusterTask> &newestFirst)
{
    QHash<int, LastAttempts> byGuest;
    for (const ClusterTask &entry : newestFirst) {
        const PveTask &task = entry.task;
        LastAttempts &attempts = byGuest[task.guest];
        if (task.type.endsWith(u"destroy") && taskSucceeded(task))
            attempts.destroyed = true;
        const std::optional<FailedOperation> operation = operationOf(task);
        if (!operation || attempts.destroyed)
            continue;
        const ClusterTask *&last
            = operation == FailedOperation::Migration ? attempts.migration : attempts.power;
        if (!last)
            last = &entry;
        if (operation == FailedOperation::Start && taskSucceeded(task)
            && !attempts.started.isValid())
            attempts.started = task.started;
    }
    return byGuest;
}

bool isInHaError(const HaService &service)
{
    return service.state == ServiceState::Failed || service.state == ServiceState::Recovering;
}

std::optional<GuestFailure> failureOfTask(const ClusterTask *entry, const GuestView &guest)
{
    if (!entry || entry->task.state != PveTaskState::Failed)
        return std::nullopt;
    const FailedOperation operation = operationOf(entry->task).value_or(FailedOperation::Start);
    if ((operation == FailedOperation::Start && !guest.hosts.isEmpty())
        || (operation == FailedOperation::Stop && guest.state == GuestState::Stopped))
        return std::nullopt;
    return GuestFailure{.operation = operation,
                        .node = entry->node,
                        .at = entry->task.ended,
                        .reason = reasonOf(entry->task),
                        .upid = entry->task.upid,
                        .haMessage = {}};
}

// pve-ha-lrm ends every error with "needs manual intervention", which gives no reason.
std::optional<GuestFailure> failureInJournal(int guest, const QDateTime &after,
                                             const ClusterSnapshot &snapshot)
{
    std::optional<GuestFailure> last;
    for (const NodeFact<PveHaMessages> &node : reportsOfFact(snapshot, &Machine::pveHaMessages)) {
        for (const PveHaMessage &entry : node.reported) {
            const bool outdated
                = (after.isValid() && entry.at < after) || (last && entry.at < last->at);
            if (entry.guest != guest || outdated || entry.text.contains(u"needs manual"))
                continue;
            last = GuestFailure{.operation = FailedOperation::Recovery,
                                .node = node.machine.name,
                                .at = entry.at,
                                .reason = entry.text,
                                .upid = {},
                                .haMessage = {}};
        }
    }
    return last;
}

// A failed start or stop explains the error state better than the manager's summary does. It does
// not explain why the manager finds no node to recover the guest on.
std::optional<GuestFailure> haGuestFailure(const GuestView &guest, const LastAttempts &attempts,
                                           const ClusterSnapshot &snapshot)
{
    std::optional<GuestFailure> logged = failureInJournal(guest.id, attempts.started, snapshot);
    std::optional<GuestFailure> failure = failureOfTask(attempts.power, guest);
    if (!failure || !guest.service || guest.service->state != ServiceState::Failed)
        return logged;
    if (logged)
        failure->haMessage = logged->reason;
    return failure;
}

std::optional<GuestFailure> recentFailure(const GuestView &guest, const LastAttempts &attempts,
                                          const QDateTime &now)
{
    std::optional<GuestFailure> failure = failureOfTask(attempts.migration, guest);
    const std::optional<GuestFailure> power = failureOfTask(attempts.power, guest);
    if (power && (!failure || power->at > failure->at))
        failure = power;
    if (failure && failure->at.secsTo(now) > failureRetentionSeconds)
        return std::nullopt;
    return failure;
}
} // namespace

QMap<int, GuestFailure> guestFailuresOf(const QList<GuestView> &guests,
                                        const ClusterSnapshot &snapshot, const QDateTime &now)
{
    const QList<ClusterTask> tasks = tasksOf(snapshot);
    const QHash<int, LastAttempts> attempts = lastAttemptsIn(tasks);
    QMap<int, GuestFailure> failures;
    for (const GuestView &guest : guests) {
        const std::optional<GuestFailure> failure = guest.service && isInHaError(*guest.service)
            ? haGuestFailure(guest, attempts.value(guest.id), snapshot)
            : recentFailure(guest, attempts.value(guest.id), now);
        if (failure)
            failures.insert(guest.id, *failure);
    }
    return failures;
}

Message summaryOf(const GuestFailure &failure)
{
    const QList<Argument> args{failure.node.text(), failure.reason};
    switch (failure.operation) {
    case FailedOperation::Start:
        return Message::tr("Start failed on %1: %2", args);
    case FailedOperation::Stop:
        return Message::tr("Stop failed on %1: %2", args);
    case FailedOperation::Migration:
        return Message::tr("Migration from %1 failed: %2", args);
    case FailedOperation::Recovery:
        break;
    }
    return Message::tr("HA error on %1: %2", args);
}

Problems haFailureProblems(const ClusterSnapshot &snapshot)
{
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    if (!ha || std::ranges::none_of(ha->services, isInHaError))
        return {};
    QList<GuestView> guests = guestsOf(snapshot);
    guests.removeIf(
        [](const GuestView &guest) { return !guest.service || !isInHaError(*guest.service); });
    const QMap<int, GuestFailure> failures = guestFailuresOf(guests, snapshot, {});
    Problems problems;
    for (auto failure = failures.cbegin(); failure != failures.cend(); ++failure) {
        const Machine &machine = machineOf(snapshot, failure->node);
        Problem problem = makeProblem(
            ProblemKind::GuestTaskFailed, QString::number(failure.key()),
            Message::tr("Guest %1 needs attention. %2",
                        {QString::number(failure.key()), MessageList{summaryOf(*failure)}}),
            failure->upid.isEmpty() ? machine.pveHaMessages.evidence : machine.pveTasks.evidence);
        problem.guest = failure.key();
        problem.since = Since{failure->at};
        problems << problem;
    }
    return problems;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/backupschedule.h"

#include "core/model/facts/calendarevent.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr qint64 backupGraceSeconds = 3600;

// A job backs up the guests sequentially, so a backup can start many hours after the job. Runs
// after the returned time are not evaluated until the job has ended and its logs have been read.
QDateTime backupsSettledAt(const QDateTime &now, const ClusterSnapshot &snapshot)
{
    constexpr qint64 longestJobSeconds = 86'400;
    qint64 wait = 0;
    for (const Machine &node : snapshot.machines) {
        for (const PveTask &task : node.pveTasks.value.value_or(PveTasks())) {
            const bool isRecent = task.state == PveTaskState::Running
                || (task.ended.isValid() && task.ended.secsTo(now) < backupGraceSeconds);
            if (task.type == u"vzdump" && isRecent)
                wait = std::max(wait, task.started.secsTo(now));
        }
    }
    return now.addSecs(-std::min(wait, longestJobSeconds) - backupGraceSeconds);
}

// The schedule is evaluated with today's UTC offset, which is an hour off after a daylight saving
// time change. An invalid time precedes every run.
bool precedesRun(const QDateTime &time, const QDateTime &run)
{
    constexpr qint64 clockChangeSeconds = 3600;
    return !time.isValid() || time.secsTo(run) > clockChangeSeconds;
}

JobAge ageByScheduler(const PveJobState &state, const ScheduledBackup &run,
                      const QDateTime &settled)
{
    if (state.last == PveJobState::Event::Created && state.at >= run.due)
        return JobAge::New;
    if (!state.updated.isValid())
        return state.at <= settled ? JobAge::Old : JobAge::Unknown;
    if (state.updated < run.due)
        return JobAge::Old;
    // A scheduler notices a new schedule within a minute. At any other time it was restarted,
    // unless the file has changed twice.
    constexpr qint64 noticeSeconds = 120;
    return std::abs(state.updated.secsTo(run.job.fileChangedAt)) <= noticeSeconds
        ? JobAge::New
        : JobAge::ProbablyOld;
}

JobAge ageOfJob(const ScheduledBackup &run, const QDateTime &settled)
{
    if (run.job.fileChangedAt < run.due)
        return JobAge::Old;
    JobAge age = run.states.isEmpty() ? JobAge::Unknown : JobAge::New;
    for (const PveJobState &state : run.states)
        age = std::max(age, ageByScheduler(state, run, settled));
    return age;
}

// Nullopt if the node's scheduler has no state for the job.
std::optional<bool> hasSchedulerStarted(const ScheduledBackup &run, const NodeName &node)
{
    const auto state = run.states.constFind(node);
    if (state == run.states.cend())
        return std::nullopt;
    return state->last == PveJobState::Event::Started && !precedesRun(state->at, run.due);
}

// Without the scheduler's state, any backup since the run may be the job's.
bool hasLeftNoTask(const ScheduledBackup &run, const Machine &node)
{
    if (const std::optional<bool> started = hasSchedulerStarted(run, node.name))
        return !*started;
    if (!node.pveTasks.value || !node.pveBackups.value)
        return false;
    const auto isLaterTask = [&run](const PveTask &task) {
        return task.type == u"vzdump" && !precedesRun(task.started, run.due);
    };
    const auto isLaterLog = [&run](const PveBackup &log) {
        return !precedesRun(log.succeeded, run.due) || !precedesRun(log.failed, run.due);
    };
    return !firstOf(*node.pveTasks.value, isLaterTask)
        && !firstOf(*node.pveBackups.value, isLaterLog);
}

// A job keeps the id of a destroyed guest, which a new guest may take.
bool wasCreatedAfter(int guest, const QDateTime &time, const ClusterSnapshot &snapshot)
{
    const auto isProof = [&](const PveTask &task) {
        return task.guest == guest && task.started > time && task.state != PveTaskState::Failed
            && (task.type.endsWith(u"create") || task.type.endsWith(u"restore")
                || task.type.endsWith(u"destroy"));
    };
    return std::ranges::any_of(snapshot.machines, [&isProof](const Machine &node) {
        return node.pveTasks.value && firstOf(*node.pveTasks.value, isProof);
    });
}

MissedRun missedFirstBackup(const ScheduledBackup &run, const GuestView &guest,
                            const ClusterSnapshot &snapshot)
{
    // Only a job that names the guest suggests that the guest existed at the time.
    if (run.job.coversAll || run.age == JobAge::Unknown
        || wasCreatedAfter(guest.id, run.due, snapshot))
        return MissedRun::No;
    if (run.job.guestsChangedAt < run.due)
        return MissedRun::Yes;
    return hasLeftNoTask(run, machineOf(snapshot, guest.home)) ? MissedRun::Probably
                                                               : MissedRun::No;
}
} // namespace

QList<ScheduledBackup> scheduledBackups(const PveBackupJobs &config,
                                        const ClusterSnapshot &snapshot)
{
    const QDateTime settled = backupsSettledAt(config.readAt, snapshot);
    QList<ScheduledBackup> scheduled;
    for (const PveBackupJob &job : config.jobs) {
        ScheduledBackup run{.job = job};
        for (const NodeFact<PveBackupJobs> &node :
             reportsOfFact(snapshot, &Machine::pveBackupJobs)) {
            const PveBackupJob *same = firstWith(node.reported.jobs, &PveBackupJob::id, job.id);
            // The nodes are polled at different times.
            if (same && same->state && same->schedule == job.schedule)
                run.states.insert(node.machine.name, *same->state);
        }
        const std::optional<CalendarEvent> event = CalendarEvent::parse(job.schedule);
        if (event && settled.isValid())
            run.due = event->lastRunUntil(settled);
        if (event && run.due.isValid()) {
            run.previous = event->lastRunUntil(run.due.addSecs(-60));
            run.age = ageOfJob(run, settled);
        }
        scheduled << run;
    }
    return scheduled;
}

bool coversGuest(const PveBackupJob &job, const GuestView &guest)
{
    return job.coversAll != job.guests.contains(guest.id)
        && (job.node.isEmpty() || job.node == guest.home.text());
}

MissedRun missedRunOf(const ScheduledBackup &run, const GuestView &guest, const GuestBackup &backup,
                      const ClusterSnapshot &snapshot)
{
    if (run.age == JobAge::New || !precedesRun(backup.succeeded, run.due))
        return MissedRun::No;
    if (!backup.succeeded.isValid())
        return missedFirstBackup(run, guest, snapshot);
    if (run.job.guestsChangedAt < run.due)
        return MissedRun::Yes;
    // A job that may be new is allowed one run.
    if (run.age == JobAge::Unknown && !precedesRun(backup.succeeded, run.previous))
        return MissedRun::No;
    const bool wasSkipped = !hasSchedulerStarted(run, guest.home).value_or(true);
    return run.age == JobAge::Old && wasSkipped ? MissedRun::Yes : MissedRun::Probably;
}

MissedRun missedRunOn(const ScheduledBackup &run, const Machine &node)
{
    if (!run.job.coversAll || run.age < JobAge::ProbablyOld || !hasLeftNoTask(run, node))
        return MissedRun::No;
    return run.age == JobAge::Old ? MissedRun::Yes : MissedRun::Probably;
}
} // namespace Core

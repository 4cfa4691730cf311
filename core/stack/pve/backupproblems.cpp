// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/backupproblems.h"

#include "core/base/shortlist.h"
#include "core/model/facts/calendarevent.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/stack/pve/guestbackups.h"
#include "core/stack/pve/guestlocks.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr qint64 backupGraceSeconds = 3600;

struct ScheduledBackup {
    PveBackupJob job;
    QDateTime due; // the latest run that should have finished; invalid if there is none
};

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

QList<ScheduledBackup> scheduledBackups(const PveBackupJobs &config,
                                        const ClusterSnapshot &snapshot)
{
    const QDateTime settled = backupsSettledAt(config.readAt, snapshot);
    QList<ScheduledBackup> scheduled;
    for (const PveBackupJob &job : config.jobs) {
        const std::optional<CalendarEvent> event = CalendarEvent::parse(job.schedule);
        const QDateTime due
            = event && settled.isValid() ? event->lastRunUntil(settled) : QDateTime();
        // Before the last change, the job may have had another schedule or other guests.
        scheduled << ScheduledBackup{job,
                                     due.isValid() && due > config.changedAt ? due : QDateTime()};
    }
    return scheduled;
}

bool coversGuest(const PveBackupJob &job, const GuestView &guest)
{
    return job.coversAll != job.guests.contains(guest.id)
        && (job.node.isEmpty() || job.node == guest.home.text());
}

// A job that names the guest proves that the guest existed at the time. A job for all guests does
// not.
bool hasMissedRun(const ScheduledBackup &run, const GuestBackup &backup)
{
    if (!run.due.isValid())
        return false;
    // The schedule is evaluated with today's UTC offset, which is an hour off after a daylight
    // saving time change.
    constexpr qint64 clockChangeSeconds = 3600;
    return backup.succeeded.isValid() ? backup.succeeded.secsTo(run.due) > clockChangeSeconds
                                      : !run.job.coversAll;
}

Message backupFailureText(const QString &error)
{
    return isStatusOfKilledTask(error)
        ? Message::tr("the task ended without a result: it was killed, or its node stopped")
        : message("%1", {error});
}

// A leftover lock fails the next backup too.
Message backupRemedy(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    for (const GuestView &guest : guests) {
        if (const QString unlock = unlockAfterKilledBackup(guest, snapshot); !unlock.isEmpty())
            return Message::tr(
                "Remove the leftover lock with “%1” on %2, then run the backup again",
                {unlock, guest.home.text()});
    }
    return Message::tr("Fix the cause, then run the backup again");
}

Problem failedBackupProblem(const GuestView &guest, const GuestBackup &backup,
                            const ClusterSnapshot &snapshot)
{
    return {.kind = ProblemKind::BackupFailed,
            .subject = QString::number(guest.id),
            .title = Message::tr("Backup of %1 failed", {longGuestName(guest.id, guest.name)}),
            .consequence = backupFailureText(backup.error),
            .nextStep = backupRemedy({guest}, snapshot),
            .guest = guest.id,
            .since = Since{backup.failed}};
}

// The task does not list its guests. Its failure is reported until the node's next job for several
// guests has ended, or until every guest scheduled on that node has been backed up.
Problems failedBackupJobProblems(const Machine &node, const QList<GuestView> &expecting,
                                 const QMap<int, GuestBackup> &backups,
                                 const ClusterSnapshot &snapshot)
{
    if (!node.pveTasks.value)
        return {};
    const PveTask *job = firstOf(*node.pveTasks.value, [](const PveTask &task) {
        return task.guest == 0 && isConcludedBackup(task);
    });
    if (!job || !isJobLevelFailure(*job))
        return {};
    QList<GuestView> lacking = expecting;
    lacking.removeIf([&](const GuestView &guest) {
        const QDateTime last = backups.value(guest.id).succeeded;
        return guest.home != node.name || (last.isValid() && last > job->ended);
    });
    if (lacking.isEmpty())
        return {};
    return {Problem{.kind = ProblemKind::BackupFailed,
                    .subject = node.name.text(),
                    .title = Message::tr("Backup job failed on %1", {node.name.text()}),
                    .consequence = backupFailureText(job->status),
                    .evidence = {node.pveTasks.evidence},
                    .nextStep = backupRemedy(lacking, snapshot),
                    .node = node.name,
                    .since = Since{job->ended}}};
}

Problem overdueBackupProblem(const GuestView &guest, const ScheduledBackup &run)
{
    return {.kind = ProblemKind::BackupOverdue,
            .subject = QString::number(guest.id),
            .title = Message::tr("Backup of %1 overdue", {longGuestName(guest.id, guest.name)}),
            .consequence = Message::tr("no backup is logged for the run of %1 (schedule: %2)",
                                       {run.due.toUTC(), run.job.schedule}),
            .nextStep = Message::tr("Check the backup job and its storage, then run it"),
            .guest = guest.id};
}

Problem missingBackupJobProblem(const QStringList &guests, const EvidenceRef &evidence)
{
    return {.kind = ProblemKind::NoBackupJob,
            .state = VerdictState::Ok,
            .title = Message::tr("No backup job for %1", {shortList(guests, 4)}),
            .consequence = Message::tr("Replication also copies deletions and damaged files"),
            .evidence = {evidence},
            .nextStep = Message::tr("Add a job in Proxmox VE, under Datacenter, Backup")};
}

// Only for a node that is known to run backups.
Problems unreadBackupLogProblems(const Machine &node)
{
    const PveTasks *tasks = freshFact(node, node.pveTasks);
    if (!tasks || !firstOf(*tasks, isConcludedBackup))
        return {};
    return {Problem{.kind = ProblemKind::NoBackupJob,
                    .subject = node.name.text(),
                    .state = VerdictState::Ok,
                    .title = Message::tr("Backup status unknown on %1", {node.name.text()}),
                    .consequence = node.pveBackups.error
                        ? node.pveBackups.error->what
                        : Message::tr("its backup logs have not been read yet"),
                    .node = node.name,
                    .specificCode = QStringLiteral("backup.unchecked")}};
}
} // namespace

Problems backupProblems(const ClusterSnapshot &snapshot)
{
    QList<EvidenceRef> logs;
    const Observed<PveBackupJobs> *config = nullptr;
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &node = machineOf(snapshot, name);
        if (!node.pveBackups.value) // a later backup may have run there
            return unreadBackupLogProblems(node);
        logs << node.pveBackups.evidence;
        if (freshFact(node, node.pveBackupJobs))
            config = &node.pveBackupJobs;
    }
    const QList<ScheduledBackup> scheduled
        = config ? scheduledBackups(*config->value, snapshot) : QList<ScheduledBackup>();
    const QMap<int, GuestBackup> backups = guestBackupsOf(snapshot);
    Problems problems;
    QStringList uncovered;
    QList<GuestView> expecting;
    for (const GuestView &guest : guestsOf(snapshot)) {
        const GuestBackup backup = backups.value(guest.id);
        QList<ScheduledBackup> runs = scheduled;
        runs.removeIf([&guest](const auto &run) { return !coversGuest(run.job, guest); });
        if (runs.isEmpty())
            uncovered << QString::number(guest.id);
        if (!runs.isEmpty() || scheduled.isEmpty()) // another tool may start the backups
            expecting << guest;
        runs.removeIf([&backup](const auto &run) { return !hasMissedRun(run, backup); });
        if (backup.failed.isValid())
            problems << failedBackupProblem(guest, backup, snapshot);
        else if (!runs.isEmpty())
            problems << overdueBackupProblem(guest, runs.first());
    }
    for (Problem &problem : problems)
        problem.evidence = logs;
    for (const Machine &node : snapshot.machines)
        problems << failedBackupJobProblems(node, expecting, backups, snapshot);
    if (config && !uncovered.isEmpty())
        problems << missingBackupJobProblem(uncovered, config->evidence);
    return problems;
}
} // namespace Core

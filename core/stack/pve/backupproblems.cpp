// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/backupproblems.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/stack/pve/backupschedule.h"
#include "core/stack/pve/guestbackups.h"
#include "core/stack/pve/guestlocks.h"

#include <algorithm>

namespace Core
{
namespace
{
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
            .name = longGuestName(guest.id, guest.name),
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

Problem overdueBackupProblem(const ScheduledBackup &run, MissedRun missed)
{
    const QList<Argument> args{run.due.toUTC(), run.job.schedule};
    return {.kind = ProblemKind::BackupOverdue,
            .consequence = missed == MissedRun::Yes
                ? Message::tr("no backup is logged for the run of %1 (schedule: %2)", args)
                : Message::tr("no backup is logged since %1, when one was due unless the job has "
                              "changed (schedule: %2)",
                              args),
            .nextStep = Message::tr("Check the backup job and its storage, then run it")};
}

Problems overdueGuestProblems(const GuestView &guest, const GuestBackup &backup,
                              const QList<ScheduledBackup> &runs, const ClusterSnapshot &snapshot)
{
    const auto judge
        = [&](const ScheduledBackup &run) { return missedRunOf(run, guest, backup, snapshot); };
    const auto worst = std::ranges::max_element(runs, {}, judge);
    const MissedRun missed = worst == runs.end() ? MissedRun::No : judge(*worst);
    if (missed == MissedRun::No)
        return {};
    const QString name = longGuestName(guest.id, guest.name);
    Problem problem = overdueBackupProblem(*worst, missed);
    problem.subject = QString::number(guest.id);
    problem.title = missed == MissedRun::Yes ? Message::tr("Backup of %1 overdue", {name})
                                             : Message::tr("No recent backup of %1", {name});
    problem.guest = guest.id;
    return {problem};
}

// Guests that were never backed up may be new, so the problem names their node.
Problems overdueJobProblems(const Machine &node, const QList<GuestView> &withoutBackup,
                            const QList<ScheduledBackup> &runs)
{
    for (const ScheduledBackup &run : runs) {
        const auto isAffected = [&](const GuestView &guest) {
            return guest.home == node.name && coversGuest(run.job, guest);
        };
        const MissedRun missed = missedRunOn(run, node);
        if (missed == MissedRun::No || !firstOf(withoutBackup, isAffected))
            continue;
        Problem problem = overdueBackupProblem(run, missed);
        problem.subject = node.name.text();
        problem.title = missed == MissedRun::Yes
            ? Message::tr("Backup job overdue on %1", {node.name.text()})
            : Message::tr("No recent backup on %1", {node.name.text()});
        problem.evidence = {node.pveBackupJobs.evidence, node.pveTasks.evidence};
        problem.node = node.name;
        return {problem};
    }
    return {};
}

Problem missingBackupJobProblem(const QStringList &guests, const EvidenceRef &evidence)
{
    return {.kind = ProblemKind::NoBackupJob,
            .title = problemTitle(ProblemKind::NoBackupJob, {shortList(guests, 4)}),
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
    return {Problem{.kind = ProblemKind::BackupUnchecked,
                    .subject = node.name.text(),
                    .consequence = node.pveBackups.error
                        ? node.pveBackups.error->what
                        : Message::tr("its backup logs have not been read yet"),
                    .node = node.name}};
}
} // namespace

Problems backupProblems(const ClusterSnapshot &snapshot)
{
    QList<EvidenceRef> logs;
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &node = machineOf(snapshot, name);
        if (!node.pveBackups.value) // a later backup may have run there
            return unreadBackupLogProblems(node);
        logs << node.pveBackups.evidence;
    }
    std::vector<NodeFact<PveBackupJobs>> configs = reportsOfFact(snapshot, &Machine::pveBackupJobs);
    // A node whose /etc/pve is not mounted finds no job.
    while (!configs.empty() && configs.back().machine.members.error)
        configs.pop_back();
    const QList<ScheduledBackup> scheduled = configs.empty()
        ? QList<ScheduledBackup>()
        : scheduledBackups(configs.back().reported, snapshot);
    const QMap<int, GuestBackup> backups = guestBackupsOf(snapshot);
    Problems problems;
    QStringList uncovered;
    QList<GuestView> expecting;
    QList<GuestView> withoutBackup;
    for (const GuestView &guest : guestsOf(snapshot)) {
        const GuestBackup backup = backups.value(guest.id);
        QList<ScheduledBackup> runs = scheduled;
        runs.removeIf([&guest](const auto &run) { return !coversGuest(run.job, guest); });
        if (runs.isEmpty())
            uncovered << QString::number(guest.id);
        if (!runs.isEmpty() || scheduled.isEmpty()) // another tool may start the backups
            expecting << guest;
        if (!backups.contains(guest.id))
            withoutBackup << guest;
        if (backup.failed.isValid())
            problems << failedBackupProblem(guest, backup, snapshot);
        else
            problems << overdueGuestProblems(guest, backup, runs, snapshot);
    }
    for (Problem &problem : problems)
        problem.evidence = logs;
    for (const Machine &node : snapshot.machines) {
        const Problems failed = failedBackupJobProblems(node, expecting, backups, snapshot);
        problems << (failed.isEmpty() ? overdueJobProblems(node, withoutBackup, scheduled)
                                      : failed);
    }
    if (!configs.empty() && !uncovered.isEmpty())
        problems << missingBackupJobProblem(uncovered, configs.back().evidence);
    return problems;
}
} // namespace Core

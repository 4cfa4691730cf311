// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/jobsteps.h"

#include "core/action/steps/testedstep.h"
#include "core/base/nodescript.h"
#include "core/base/shortlist.h"
#include "core/stack/pve/replicationrun.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto hasJobScript = R"(grep -xF "local: $1" "$BINOME_ROOT"/etc/pve/replication.cfg)";

constexpr auto hasSnapshotsScript = R"sh(snapshots=$(zfsSnapshots) || exit
job=$1; shift
for volume; do echo "$snapshots" | grep -F "/$volume@__replicate_${job}_" || exit; done)sh";

// Tests whether "pvesr $2" has taken effect on the job $1.
constexpr auto hasJobSwitchScript = R"sh(test "$(awk -v job="$1" '/^[a-z]+: / { inJob = $2 == job }
inJob && $1 == "disable" && $2 != "0" { disabled = 1 } END { print disabled ? "disable" : "enable" }' \
"$BINOME_ROOT"/etc/pve/replication.cfg)" = "$2")sh";

Step switchJobsStep(StepInfo info, const NodeName &by, const QStringList &jobs,
                    const QString &action)
{
    QList<MachineCommand> commands;
    QList<StateTest> tests;
    for (const QString &job : jobs) {
        commands << MachineCommand{by, commandLine({u"pvesr"_s, action, job})};
        tests << StateTest{by, shellCommand(hasJobSwitchScript, {job, action}),
                           Message::tr("%1 does not report the change yet", {by.text()})};
        tests.last().command.shownAs = u"pvesr list"_s;
    }
    info.timeout = 2min;
    return stepWithStateTests(std::move(info), commands, tests);
}

QList<int> guestsOfJobs(const QStringList &jobs)
{
    QList<int> guests;
    for (const QString &job : jobs)
        guests << job.section(u'-', 0, 0).toInt();
    return guests;
}

ReplicationRun replicationRunOf(const GuestJob &job)
{
    return {job.guest, job.id, {job.source, job.target}};
}

Expected<void> verifyReplica(Shell &shell, const GuestJob &job)
{
    const auto state = replicationRunOf(job).read(shell);
    if (!state || !state->copy.last || state->copy.failures > 0)
        return conditionNotMetError(Message::tr("The replication has not finished yet."));
    const NodeName &target = state->source == job.source ? job.target : job.source;
    const QByteArray script = nodeScript(u"zfs-snapshots.sh"_s).toUtf8() + hasSnapshotsScript;
    const StateTest hasSnapshots{
        target, visibleScript(script.constData(), QStringList{job.id} + job.volumes),
        Message::tr("%1 has no replica of %2.", {target.text(), job.volumes.join(u", ")})};
    return awaitTests(shell, {hasSnapshots}, 10s);
}

Message pausedJobsWarning(const QStringList &jobs)
{
    return Message::tr("These replication jobs stay paused: %1", {shortList(jobs)});
}
} // namespace

Step createJobStep(const GuestJob &job, std::chrono::minutes interval, const QString &comment)
{
    const Command create
        = commandLine({u"pvesr"_s, u"create-local-job"_s, job.id, job.target.text(),
                       u"--schedule"_s, u"*/%1"_s.arg(interval.count()), u"--comment"_s, comment});
    return stepWithStateTests({.title = Message::tr("Create the replication job %1", {job.id}),
                               .copies = CopyEffects::replicates({job.guest})},
                              {{job.source, create}},
                              {{job.source, visibleScript(hasJobScript, {job.id}),
                                Message::tr("The replication job %1 does not exist.", {job.id})}});
}

Step runJobStep(const GuestJob &job)
{
    return {{.title = Message::tr("Replicate guest %1 now", {QString::number(job.guest)}),
             .copies = CopyEffects::replicates({job.guest}),
             .preview = previewOn(job.source, replicationRunOf(job).command()),
             .timeout = 12h},
            [job](Shell &shell) { return replicationRunOf(job).execute(shell); },
            [job](Shell &shell) { return verifyReplica(shell, job); }};
}

Step pauseJobsStep(const NodeName &by, const QStringList &jobs)
{
    return switchJobsStep(
        {.title = Message::tr("Pause these replication jobs: %1", {jobs.join(u", ")}),
         .copies = CopyEffects::pauses(guestsOfJobs(jobs)),
         .leftOnCancel = pausedJobsWarning(jobs)},
        by, jobs, u"disable"_s);
}

Step resumeJobsStep(const NodeName &by, const QStringList &jobs)
{
    return switchJobsStep(
        {.title = Message::tr("Resume these replication jobs: %1", {jobs.join(u", ")}),
         .copies = CopyEffects::replicates(guestsOfJobs(jobs)),
         .pointOfNoReturn = true,
         .undoes = pausedJobsWarning(jobs)},
        by, jobs, u"enable"_s);
}

Step deleteJobStep(const GuestJob &job)
{
    const NodeName &source = job.source;
    return stepWithStateTests(
        {.title = Message::tr("Delete the replication job %1 and its replica", {job.id}),
         .copies = CopyEffects::erases(job.target, {.guests = {job.guest}}),
         .timeout = 10min,
         .pointOfNoReturn = true,
         .mayStopWatching = true},
        {{source, commandLine({u"pvesr"_s, u"delete"_s, job.id})}},
        {{source,
          visibleScript(
              R"(test -e "$BINOME_ROOT"/etc/pve/.members && ! grep -xF "local: $1" "$BINOME_ROOT"/etc/pve/replication.cfg)",
              {job.id}),
          Message::tr("The replication job %1 still exists.", {job.id})}});
}
} // namespace Core

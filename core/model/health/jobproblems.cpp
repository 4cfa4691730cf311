// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/jobproblems.h"

#include "core/base/command.h"
#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/model/health/jobs.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString jobCommand(const QString &action, const Job &job)
{
    return QString::fromUtf8(
        shellLine({u"binomectl"_s, {u"jobs"_s, u"CLUSTER"_s, action, job.id()}}));
}

Problem jobProblem(ProblemKind kind, const Job &job, const ClusterSnapshot &snapshot)
{
    Problem problem{.kind = kind,
                    .subject = job.id(),
                    .title = jobTitle(job),
                    .consequence = jobStatusText(job),
                    .node = job.node};
    for (const NodeFact<NodeJobs> &node : reportsOfFact(snapshot, &Machine::jobs)) {
        if (firstWith(node.reported.records, &Job::id, job.id()))
            problem.evidence << node.evidence;
        else if (isListOfStoppedGuests(job))
            problem.evidence
                << kindOf(snapshot).unfinishedStopEvidence(node.machine).value_or(node.evidence);
    }
    return problem;
}

// A cluster stop disables the HA guests, so their own state looks intended.
void noteStoppedGuests(Problem &problem, const ClusterSnapshot &snapshot)
{
    QStringList stopped;
    for (const GuestView &guest : guestsOf(snapshot)) {
        if ((guest.highlyAvailable || shouldRun(guest)) && guest.hosts.isEmpty())
            stopped << shortGuestName(guest.id, guest.name);
    }
    if (stopped.isEmpty())
        return;
    problem.state = VerdictState::Bad;
    problem.consequence = Message::tr("%1. Not seen running: %2",
                                      {MessageList{problem.consequence}, shortList(stopped, 30)});
}

Problem unfinishedJobProblem(const Job &job, const ClusterSnapshot &snapshot)
{
    Problem problem = jobProblem(ProblemKind::JobUnfinished, job, snapshot);
    problem.title = problem.summary = unfinishedJobTitle(job);
    problem.consequence
        = Message::tr("%1. %2", {MessageList{job.title}, MessageList{problem.consequence}});
    if (!job.remaining.isEmpty())
        problem.consequence = Message::tr(
            "%1. %2",
            {MessageList{problem.consequence}, MessageList{stillToDoText(job.remaining)}});
    problem.nextStep = resumeOrAbandonAdvice(job);
    problem.remedy = Remedy::ResumeJob;
    if (job.intent.kind == JobKind::ClusterStop)
        noteStoppedGuests(problem, snapshot);
    return problem;
}

Problem unreadableJobProblem(const Job &job, const ClusterSnapshot &snapshot)
{
    Problem problem = jobProblem(ProblemKind::JobUnreadable, job, snapshot);
    problem.nextStep = Message::tr(
        "Finish the job with the release that started it, or delete the record with “%1”",
        {jobCommand(u"abandon"_s, job)});
    problem.remedy = Remedy::AbandonJob;
    return problem;
}

// Nobody is watching when a UPS starts this job.
Problem powerFailureProblem(const Job &job, const ClusterSnapshot &snapshot)
{
    Problem problem = jobProblem(ProblemKind::PowerFailure, job, snapshot);
    problem.summary = problem.title;
    problem.consequence = Message::tr(
        "A power failure was reported. All guests and both nodes are being shut down");
    problem.nextStep = Message::tr("Restore the power, then check that both nodes start");
    return problem;
}

std::optional<Problem> unknownJobProblem(const Machine &node)
{
    const QString name = node.name.text();
    Problem problem{.kind = ProblemKind::JobsUnknown,
                    .subject = name,
                    .evidence = {node.jobs.evidence},
                    .node = node.name};
    if (const std::optional<Error> &error = node.jobs.error) {
        if (error->kind == ErrorKind::Unreachable || error->kind == ErrorKind::Cancelled)
            return std::nullopt; // a lost connection has its own problem
        if (error->detail.contains(u"Permission denied"))
            problem.state = VerdictState::Ok;
        problem.consequence
            = Message::tr("%1. An unfinished job may go unnoticed", {MessageList{error->what}});
        problem.nextStep = Message::tr("Check /var/lib/binome and its file system on %1", {name});
        return problem;
    }
    if (!node.jobs.value || node.jobs.value->deniedFolders.isEmpty())
        return std::nullopt;
    const QStringList &folders = node.jobs.value->deniedFolders;
    problem.state = VerdictState::Ok;
    problem.consequence = Message::tr(
        "This login cannot read %1. An unfinished job may go unnoticed", {folders.join(u", ")});
    problem.nextStep = Message::tr(
        "Run “%1” as root on %2",
        {QString::fromUtf8(shellLine({u"chmod"_s, QStringList{u"go+rx"_s} + folders})), name});
    return problem;
}

void noteRunningJob(Problems &problems, const Job &job)
{
    const Message status = runningJobText(job);
    for (Problem &problem : problems) {
        if (problem.isAdvice() || problem.isPassing || !isExpectedBy(job, problem))
            continue;
        problem.nextStep = status;
        problem.remedy = Remedy::None;
    }
}
} // namespace

bool isExpectedBy(const Job &job, const Problem &problem)
{
    // A maintenance is a mode, and thus not among the effects of the job that sets it.
    if (problem.kind == ProblemKind::NodeMaintenance
        && (job.intent.kind == JobKind::Update || job.intent.kind == JobKind::Restore))
        return true;
    return std::ranges::any_of(job.intent.effects, [&](const ExpectedEffect &effect) {
        return effect.firstStep <= job.step && job.step <= effect.lastStep
            && effect.matches(problem.id(), problem.guest);
    });
}

Problems unknownJobProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const Machine &node : snapshot.machines) {
        if (!isMachineReachable(node))
            continue;
        if (const std::optional<Problem> problem = unknownJobProblem(node))
            problems << *problem;
    }
    return problems;
}

void applyJobs(Problems &problems, const ClusterSnapshot &snapshot)
{
    problems << unknownJobProblems(snapshot);
    const Jobs jobs = jobsOf(snapshot);
    const bool replaces = std::ranges::any_of(jobs, isReplacement, &Job::intent);
    for (const Job &job : jobs) {
        // The replacement is the present stage of that restoration, and leads to the rest of it.
        if (replaces && job.intent.kind == JobKind::Restore && job.state == JobState::Unfinished)
            continue;
        if (job.state == JobState::Unreadable)
            problems << unreadableJobProblem(job, snapshot);
        else if (job.state == JobState::Running && job.file.isEmpty())
            noteRunningJob(problems, job);
        else if (job.state == JobState::Running)
            problems << powerFailureProblem(job, snapshot);
        else if (job.intent.kind != JobKind::Repair) // a repair has its own problem
            problems << unfinishedJobProblem(job, snapshot);
    }
}

QString stoppedJobIdOf(const Problem &problem)
{
    if (problem.kind == ProblemKind::RepairUnfinished)
        return JobIntent{JobKind::Repair, problem.subject}.jobId();
    const bool isAboutJob
        = problem.kind == ProblemKind::JobUnfinished || problem.kind == ProblemKind::JobUnreadable;
    return isAboutJob ? problem.subject : QString();
}

Message unfinishedJobTitle(const Job &job)
{
    switch (job.intent.kind) {
    case JobKind::Update:
        return Message::tr("Update not finished");
    case JobKind::ClusterStop:
        return Message::tr("Cluster stop or start not finished");
    case JobKind::PowerFailure:
        return Message::tr("Restart after power failure not finished");
    case JobKind::Drill:
        return Message::tr("Drill not finished");
    case JobKind::Setup:
        return Message::tr("Setup stage not finished");
    case JobKind::DiskReplacement:
        return Message::tr("Disk replacement not finished");
    case JobKind::Restore:
        return Message::tr("Restoration of redundancy not finished");
    case JobKind::Repair:
        return Message::tr("Repair of %1 is not finished", {job.intent.subject});
    case JobKind::Action:
        break;
    }
    return jobTitle(job);
}

Message resumeOrAbandonAdvice(const Job &job)
{
    return Message::tr("Resume or abandon the job from the Problems page, or run “%1”",
                       {jobCommand(u"resume"_s, job)});
}
} // namespace Core

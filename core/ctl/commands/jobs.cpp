// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/jobs.h"

#include "core/base/terminal.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/setup.h"
#include "core/ctl/commands/splitbrain.h"
#include "core/ctl/console.h"
#include "core/ctl/delegation.h"
#include "core/ctl/followjob.h"
#include "core/ctl/pollonce.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/jobproblems.h"
#include "core/model/health/jobs.h"
#include "core/stack/jobplans.h"

#include <algorithm>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr const char *jobsCommand = "jobs";

QString jobsText(const Jobs &jobs)
{
    QStringList paragraphs;
    for (const Job &job : jobs) {
        QStringList lines{rendered(jobTitle(job)), rendered(jobStatusText(job)),
                          rendered(Message::tr("ID: %1", {job.id()}))};
        if (job.state == JobState::Unfinished)
            lines.prepend(rendered(unfinishedJobTitle(job)));
        if (!job.remaining.isEmpty())
            lines << rendered(stillToDoText(job.remaining));
        for (const Message &leftover : job.leftovers)
            lines << rendered(leftover);
        for (QString &line : lines)
            line = line.simplified();
        paragraphs << lines.join(u"\n    "_s) + u'\n';
    }
    if (jobs.isEmpty())
        paragraphs << rendered(Message::tr("No job is running or unfinished.")) + u'\n';
    return paragraphs.join(u'\n');
}

int listJobs(const CommandLine &line, Session &session)
{
    const SnapshotPtr snapshot = session.store().current();
    if (reportsOfFact(*snapshot, &Machine::jobs).empty())
        return ended(NotWell, Message::tr("No node has reported its jobs"));
    for (const Problem &problem : unknownJobProblems(*snapshot))
        printErrorLine(
            Message::tr("%1. %2", {MessageList{problem.title}, MessageList{problem.consequence}}));
    const Jobs jobs = jobsOf(*snapshot);
    if (line.has(jsonOption)) {
        JsonWriter json;
        json.object({{"format", "jobs"},
                     {"cluster", session.profile().name},
                     {"jobs", listOf(jobs, writeJob)}});
        writeToTerminal(stdout, json.document());
    } else {
        printToStdout(jobsText(jobs));
    }
    return std::ranges::count(jobs, JobState::Running, &Job::state) == jobs.size() ? Done : NotWell;
}

int abandonJob(const CommandLine &line)
{
    const ActionOptions options = actionOptionsOf(line);
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(options.cluster, jobsCommand);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    const auto make = [&](Session &) {
        return Planner(std::bind_front(planJobAbandonment, line.operands().last()));
    };
    return runAction(std::get<ClusterProfile>(profile), options, make, jobsCommand);
}

struct PolledJob {
    JobIntent intent; // keeps the kind Action if the job is not unfinished
    SnapshotPtr snapshot;
};

// Returns the exit code.
int readUnfinishedJob(const CommandLine &line, PolledJob &job)
{
    return pollOnce(line.operands().first(), jobsCommand, [&](Session &session) {
        job = {.snapshot = session.store().current()};
        const Jobs jobs = jobsOf(*job.snapshot);
        const Job *found = firstWith(jobs, &Job::id, line.operands().last());
        if (found && found->state == JobState::Unfinished)
            job.intent = found->intent;
        return int(Done);
    });
}

int resumeStage(const CommandLine &line, PolledJob job)
{
    QStringList options;
    if (const std::optional<QString> file = line.value(pduPasswordOption))
        options << QString::fromLatin1(pduPasswordOption.name) << *file;
    const int result
        = delegateTo(setupSubcommand(), options,
                     {job.intent.undoesStage ? u"undo"_s : u"apply"_s, job.intent.subject}, line);
    if (result == Done && !line.has(planOption) && readUnfinishedJob(line, job) == Done
        && job.intent.kind != JobKind::Action)
        printErrorLine(
            Message::tr("The stage has nothing left to do. Abandon the job to remove its record"));
    return result;
}

// A repair needs this computer's audit log, and a stage of the setup needs its own options.
int resumeJob(const CommandLine &line)
{
    PolledJob job;
    if (const int polled = readUnfinishedJob(line, job); polled != Done)
        return polled;
    const JobIntent &intent = job.intent;
    if (intent.kind == JobKind::Repair)
        return delegateTo(splitBrainSubcommand(), {u"--finish"_s}, {intent.subject}, line);
    if (intent.kind == JobKind::Setup && !isReplacement(intent))
        return resumeStage(line, job);
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(line.operands().first(), jobsCommand);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    return followJob(JobCourse::resuming(line.operands().last(), *job.snapshot),
                     std::get<ClusterProfile>(profile), line,
                     intent.newDisk.isEmpty() ? std::nullopt : std::optional(intent.newDisk),
                     jobsCommand);
}

int runJobs(const CommandLine &line)
{
    const QStringList &operands = line.operands();
    if (operands.size() == 1)
        return pollOnce(operands.first(), jobsCommand,
                        [&line](Session &session) { return listJobs(line, session); });
    if (operands.size() == 3 && operands.at(1) == u"resume")
        return resumeJob(line);
    if (operands.size() == 3 && operands.at(1) == u"abandon")
        return abandonJob(line);
    return wrongUsage(Message::tr("expected a CLUSTER, alone or with resume or abandon and an ID"),
                      jobsCommand);
}
} // namespace

void writeJob(JsonWriter &json, const Job &job)
{
    const bool hasStep = job.state == JobState::Running && job.step >= 0;
    json.object({{"id", job.id()},
                 {"kind", word(job.intent.kind)},
                 {"state", word(job.state)},
                 {"title", rendered(jobTitle(job))},
                 {"owner", orNull(job.owner)},
                 {"startedAt", job.startedAt},
                 {"node", orNull(job.node)},
                 {"step", hasStep ? std::optional(job.step + 1) : std::nullopt},
                 {"steps", hasStep ? std::optional(job.steps) : std::nullopt},
                 {"phase", orNull(rendered(job.phase))},
                 {"file", orNull(job.file)}});
}

Subcommand jobsSubcommand()
{
    return {
        .name = jobsCommand,
        .run = runJobs,
        .summary
        = QT_TRANSLATE_NOOP("Core", "list running and unfinished jobs; resume or abandon one"),
        .manual = "binomectl-problems",
        .forms
        = {{"CLUSTER",
            QT_TRANSLATE_NOOP(
                "Core", "Show who is running what. Exit status 1 means that a job is unfinished."),
            QList<Option>{jsonOption}},
           {"CLUSTER resume ID", QT_TRANSLATE_NOOP("Core", "Continue an unfinished job.")},
           {"CLUSTER abandon ID",
            QT_TRANSLATE_NOOP("Core", "Remove the record of an unfinished job.")}},
        .options = withActionOptions({pduPasswordOption}),
        .example = "jobs production resume update"};
}
} // namespace Ctl

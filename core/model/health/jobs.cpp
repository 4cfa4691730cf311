// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/jobs.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/savedcopies.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
// A node may have missed the last write, so the more advanced copy counts. A damaged copy is never
// hidden by a good one.
void addNewestCopy(Jobs &jobs, const Job &copy, const std::function<QString(const Job &)> &keyOf)
{
    const auto order = [](const Job &job) {
        return std::tuple(job.state == JobState::Unreadable, job.progress, job.state);
    };
    const auto known = std::ranges::find(jobs, keyOf(copy), keyOf);
    if (known == jobs.end())
        jobs << copy;
    else if (order(copy) > order(*known))
        *known = copy;
}

// Without a report of the jobs, it is unknown whether the stop is still running.
bool listsStoppedGuests(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(snapshot.machines, [&snapshot](const Machine &node) {
        return node.jobs.known() && reportsQuorum(node)
            && kindOf(snapshot).unfinishedStopEvidence(node);
    });
}

bool mayHaveStoppedGuests(const Job &job)
{
    return job.intent.kind == JobKind::ClusterStop || job.intent.kind == JobKind::PowerFailure
        || (job.state == JobState::Running && isUndescribed(job));
}

Jobs recordedJobs(const ClusterSnapshot &snapshot)
{
    Jobs jobs;
    for (const NodeFact<NodeJobs> &node : reportsOfFact(snapshot, &Machine::jobs)) {
        for (Job record : node.reported.records) {
            if (record.state == JobState::Unreadable)
                record.node = node.machine.name;
            addNewestCopy(jobs, record, &Job::id);
        }
    }
    for (const RepairRecord &repair : unfinishedRepairs(snapshot)) {
        const QString resource = repair.resource.text();
        addNewestCopy(jobs,
                      {.intent = {JobKind::Repair, resource},
                       .title = Message::tr("Repair %1", {resource}),
                       .node = repair.discarded},
                      &Job::id);
    }
    return jobs;
}
} // namespace

Jobs reportedActions(const ClusterSnapshot &snapshot)
{
    Jobs actions;
    for (const NodeFact<NodeJobs> &node : reportsOfFact(snapshot, &Machine::jobs)) {
        if (node.reported.action)
            addNewestCopy(actions, *node.reported.action,
                          [](const Job &job) { return job.intent.run; });
    }
    return actions;
}

std::optional<Job> runningAction(const ClusterSnapshot &snapshot)
{
    const Jobs actions = reportedActions(snapshot);
    const Job *running = firstWith(actions, &Job::state, JobState::Running);
    return running ? std::optional(*running) : std::nullopt;
}

bool isListOfStoppedGuests(const Job &job)
{
    return job.file == QLatin1StringView(stoppedGuestsFile);
}

Jobs jobsOf(const ClusterSnapshot &snapshot)
{
    Jobs jobs = recordedJobs(snapshot);
    const std::optional<Job> action = runningAction(snapshot);
    const bool isStopKnown = std::ranges::any_of(jobs, mayHaveStoppedGuests)
        || (action && mayHaveStoppedGuests(*action));
    if (!isStopKnown && listsStoppedGuests(snapshot))
        jobs << Job{.intent = {JobKind::ClusterStop},
                    .title = Message::tr("Stop the whole cluster"),
                    .file = QString::fromLatin1(stoppedGuestsFile)};
    if (!action)
        return jobs;
    jobs.removeIf([&action](const Job &record) {
        // Another release may be running any of the jobs that have a record of their own.
        const bool mayBeOlder = isUndescribed(*action) && sharedRecordFile(record.intent).isEmpty();
        return record.state == JobState::Unfinished && (record.id() == action->id() || mayBeOlder);
    });
    jobs.prepend(*action);
    return jobs;
}

bool isReplacement(const JobIntent &job)
{
    return job.kind == JobKind::DiskReplacement
        || (job.kind == JobKind::Setup && job.subject == u"replace-node");
}

Message stillToDoText(const QList<Message> &stages)
{
    constexpr qsizetype mostListed = 12;
    Message list = stages.value(0);
    for (const Message &stage : stages.mid(1, mostListed - 1))
        list = Message::tr("%1; %2", {MessageList{list}, MessageList{stage}});
    if (stages.size() > mostListed)
        list = Message::tr("%1; %2", {MessageList{list}, QStringLiteral("…")});
    return Message::tr("Still to do: %1", {MessageList{list}});
}

Message jobTitle(const Job &job)
{
    if (job.state == JobState::Unreadable)
        return Message::tr("Job record unreadable on %1", {job.node.text()});
    return job.title.isEmpty() ? Message::tr("An action of another Binôme release") : job.title;
}

Message jobStatusText(const Job &job)
{
    if (job.state == JobState::Unreadable)
        return Message::tr("%1 is damaged, inaccessible or from a later release", {job.file});
    const QList<Argument> origin{job.owner, formatLocalDateTime(job.startedAt)};
    if (job.state == JobState::Running) {
        if (job.owner.isEmpty())
            return Message::tr("Running on the nodes, unattended");
        if (job.step < 0)
            return Message::tr("Run by %1 since %2", origin);
        return Message::tr(
            "Run by %1 since %2, step %3 of %4: %5",
            origin
                + QList<Argument>{qint64(job.step) + 1, qint64(job.steps), MessageList{job.phase}});
    }
    Message stopped = job.phase.isEmpty()
        ? Message::tr("No console is running this job")
        : Message::tr("Stopped at “%1”", {MessageList{job.phase}});
    if (job.owner.isEmpty())
        return stopped;
    return Message::tr("%1. Started by %2 on %3", QList<Argument>{MessageList{stopped}} + origin);
}

Message runningJobText(const Job &job)
{
    return Message::tr("In progress: %1. %2",
                       {MessageList{jobTitle(job)}, MessageList{jobStatusText(job)}});
}
} // namespace Core

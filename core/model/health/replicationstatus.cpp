// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/replicationstatus.h"

#include "core/model/facts/calendarevent.h"

#include <algorithm>

namespace Core
{
namespace
{
// Follows the scheduler, which retries a failed job after 5, 10 and 15 minutes, and then every 30.
std::optional<QDateTime> nextRunOf(const GuestReplication &job, const PveReplicationRun &run)
{
    if (job.disabled || run.running || !run.readAt.isValid())
        return std::nullopt;
    if (!run.lastTry)
        return run.last.value_or(run.readAt); // the run is due
    if (run.failures > 0) {
        const std::chrono::minutes delay(run.failures <= 3 ? 5 * run.failures : 30);
        return *run.lastTry + delay;
    }
    const std::optional<CalendarEvent> schedule = CalendarEvent::parse(job.schedule);
    if (!schedule)
        return std::nullopt;
    const QDateTime next
        = schedule->nextRunAfter(run.lastTry->toOffsetFromUtc(run.readAt.offsetFromUtc()));
    return next.isValid() ? std::optional(next) : std::nullopt;
}

JobStatus statusOfJob(const GuestReplication &job, const ClusterSnapshot &snapshot)
{
    JobStatus status{.job = job,
                     .source = replicationSourceOf(job.guest, snapshot),
                     .graded = assessReplicationJob(job, snapshot)};
    if (const PveReplicationRun *run = lastRunOf(job, snapshot)) {
        status.run = *run;
        status.replicaAt = run->last;
        status.nextRun = nextRunOf(job, *run);
    } else if (status.source != job.target) { // equal after a failover, until the job is reversed
        status.replicaAt = replicaTimeOn(job.target, job.guest, status.source, snapshot);
    }
    status.replicaAt = replicaTimeOf(status.graded, status.replicaAt);
    return status;
}
} // namespace

std::optional<std::chrono::milliseconds> JobStatus::ageAt(const QDateTime &now) const
{
    if (!replicaAt)
        return std::nullopt;
    return std::chrono::seconds(std::max<qint64>(0, replicaAt->secsTo(now)));
}

Message JobStatus::nextRunText(const QDateTime &now) const
{
    if (run && run->running)
        return Message::tr("In progress");
    if (!nextRun)
        return {};
    const std::chrono::milliseconds wait = std::chrono::seconds(now.secsTo(*nextRun));
    return wait.count() > 0 ? Message::tr("in %1", {wait}) : Message::tr("Pending");
}

std::optional<std::chrono::milliseconds> JobStatus::duration() const
{
    if (!run || (!run->last && run->failures == 0))
        return std::nullopt;
    // The reported duration is rounded down.
    return std::max(run->duration, std::chrono::seconds(1));
}

Message JobStatus::details() const
{
    if (graded.state == ReplicaState::OnlyCopy)
        return graded.detail;
    if (run && !run->error.isEmpty())
        return message("%1", {run->reason()});
    if (graded.state >= ReplicaState::Behind && graded.state <= ReplicaState::Missing)
        return graded.detail;
    return graded.state == ReplicaState::Unknown
        ? Message::tr("unknown: %1", {MessageList{graded.detail}})
        : Message();
}

QList<JobStatus> jobStatusesOf(const ClusterSnapshot &snapshot)
{
    QList<JobStatus> statuses;
    for (const GuestReplication &job : replicationJobsOf(snapshot))
        statuses << statusOfJob(job, snapshot);
    std::ranges::stable_sort(statuses, {}, [](const JobStatus &status) {
        return std::pair(-int(status.graded.state), status.job.guest);
    });
    return statuses;
}

Message replicaStateName(ReplicaState state)
{
    switch (state) {
    case ReplicaState::Current:
        return Message::tr("On schedule");
    case ReplicaState::FirstRun:
        return Message::tr("No replica yet");
    case ReplicaState::Disabled:
        return Message::tr("Disabled");
    case ReplicaState::Overdue:
        return Message::tr("Overdue");
    case ReplicaState::Behind:
        return volumeStateName(VolumeState::Behind);
    case ReplicaState::Diverged:
        return volumeStateName(VolumeState::Diverged);
    case ReplicaState::Missing:
        return volumeStateName(VolumeState::Missing);
    case ReplicaState::OnlyCopy:
        return volumeStateName(VolumeState::OnlyCopy);
    case ReplicaState::Failing:
        return Message::tr("Failed");
    case ReplicaState::Unknown:
        break;
    }
    return Message::tr("Unknown");
}
} // namespace Core

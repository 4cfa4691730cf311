// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/nodejobs.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/jobjson.h"
#include "core/parse/updaterecord.h"

namespace Core
{
namespace
{
QList<Message> remainingUpdateStages(const UpdateRecord &record)
{
    const QList<Argument> name{record.node.text()};
    QList<Message> stages;
    if (record.phase == UpdatePhase::Upgrading)
        stages << Message::tr("Upgrade %1", name);
    stages << Message::tr("Return %1 to service", name);
    if (firstWith(record.guests, &UpdatedGuest::home, record.node))
        stages << Message::tr("Move the guests of %1 back", name);
    if (record.node == record.first)
        stages << Message::tr("Update the other node, if it needs it");
    return stages;
}

Job jobOfUpdateRecord(const QByteArray &text)
{
    Job job{.intent = {JobKind::Update},
            .state = JobState::Unreadable,
            .title = Message::tr("Update both nodes")};
    const std::optional<UpdateRecord> record = parseUpdateRecord(text);
    if (!record)
        return job;
    job.state = JobState::Unfinished;
    job.node = record->node;
    job.leavesNodeUnfit = record->phase == UpdatePhase::Upgrading && !record->isUntouched;
    job.phase = job.leavesNodeUnfit ? Message::tr("Upgrade the packages of %1", {job.node.text()})
                                    : Message::tr("Return %1 to service", {job.node.text()});
    if (record->isUntouched)
        job.phase = Message::tr("Prepare %1 for its update", {job.node.text()});
    job.progress = record->progress();
    job.remaining = remainingUpdateStages(*record);
    return job;
}

Job jobOfRecordFile(const QString &file, const QByteArray &text)
{
    Job job{.state = JobState::Unreadable};
    if (file == QLatin1StringView(updateRecordFile)) {
        job = jobOfUpdateRecord(text);
    } else if (const auto shared = parseJob(text);
               shared && sharedRecordFile(shared->intent) == file) {
        job = *shared;
        job.state = JobState::Unfinished;
    }
    job.file = file;
    return job;
}

Job powerFailureJob(JobState state)
{
    return {.intent = {JobKind::PowerFailure},
            .state = state,
            .title = Message::tr("Shutdown on battery power"),
            .file = QString::fromLatin1(powerReturnFile)};
}

// `lease` is "KEY START OWNER", and the key ends with the id of the run.
std::optional<Job> actionUnderLease(std::optional<Job> action, const QString &lease)
{
    const QString run = lease.section(u' ', 0, 0).section(u'-', -1);
    if (lease.isEmpty() && action && action->state == JobState::Running)
        action->state = JobState::Unfinished;
    if (lease.isEmpty() || (action && action->intent.run == run))
        return action;
    // Another release does not say what it is doing.
    return Job{.state = JobState::Running,
               .owner = lease.section(u' ', 2),
               .startedAt
               = QDateTime::fromSecsSinceEpoch(lease.section(u' ', 1, 1).toUInt(), Qt::UTC)};
}
} // namespace

Expected<NodeJobs> parseNodeJobs(QByteArrayView output)
{
    NodeJobs jobs;
    QString lease;
    for (const QByteArray &line : output.toByteArray().split('\n')) {
        const QByteArray value = line.mid(line.indexOf(' ') + 1);
        const qsizetype tab = value.indexOf('\t');
        if (line.startsWith("lease "))
            lease = QString::fromUtf8(value);
        else if (line.startsWith("action "))
            jobs.action = parseJob(value);
        else if (line.startsWith("record ") && tab > 0)
            jobs.records << jobOfRecordFile(QString::fromUtf8(value.left(tab)), value.mid(tab + 1));
        else if (line.startsWith("denied "))
            jobs.deniedFolders << QString::fromUtf8(value);
        else if (line == "power-failure")
            jobs.records << powerFailureJob(JobState::Running);
        else if (line == "power-return")
            jobs.records << powerFailureJob(JobState::Unfinished);
    }
    jobs.action = actionUnderLease(jobs.action, lease);
    return jobs;
}
} // namespace Core

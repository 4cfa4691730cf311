// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/jobmodel.h"

#include "core/model/health/replicationstatus.h"

namespace Gui
{
namespace
{
Tone toneOfReplica(Core::ReplicaState state)
{
    if (state == Core::ReplicaState::Current)
        return Tone::Ok;
    if (state == Core::ReplicaState::OnlyCopy)
        return Tone::Bad;
    return state == Core::ReplicaState::Unknown ? Tone::Unknown : Tone::Warning;
}

Cell jobTimeCell(const std::optional<std::chrono::milliseconds> &time)
{
    return {.text = time ? Core::durationText(*time) : QString(),
            .number = true,
            .order = qlonglong(time ? time->count() : -1)};
}

// `now` is the time on the job's source node.
Row jobRow(const Core::JobStatus &status, const ClusterView &view, const QDateTime &now)
{
    const Core::GuestReplication &job = status.job;
    const Core::GuestView *guest = guestOf(view, job.guest);
    const Core::ReplicaState state = status.graded.state;
    return {QString::number(job.guest) + u'/' + job.target.text(),
            guestSubject(job.guest),
            {{.text = Core::longGuestName(job.guest, guest ? guest->name : Core::VmName()),
              .order = job.guest},
             {.text = Core::rendered(Core::replicaStateName(state)),
              .tone = toneOfReplica(state),
              .sign = true,
              .order = int(state)},
             plainCell(job.target.text()),
             plainCell(job.schedule),
             jobTimeCell(status.ageAt(now)),
             jobTimeCell(status.duration()),
             {.text = Core::rendered(status.nextRunText(now)),
              .order = status.nextRun ? status.nextRun->toSecsSinceEpoch() : 0},
             plainCell(Core::rendered(status.details()))}};
}
} // namespace

QStringList JobModel::headings() const
{
    return {tr("Guest"), tr("State"),    tr("Target"),   tr("Schedule"),
            tr("Age"),   tr("Duration"), tr("Next run"), tr("Details")};
}

void JobModel::show(const ClusterView &view, const ClusterSource &source)
{
    QList<Row> rows;
    m_verbs.clear();
    for (const Core::JobStatus &status : Core::jobStatusesOf(*view.snapshot)) {
        const std::chrono::milliseconds ahead
            = source.path(status.source).clockOffset.value_or(std::chrono::milliseconds(0));
        rows << jobRow(status, view, source.now() + ahead);
        m_verbs.insert(rows.last().key,
                       {.kind = Core::VerbKind::Replicate,
                        .target = status.job.target,
                        .vmid = status.job.guest});
    }
    setRows(rows);
}

std::optional<Core::Verb> JobModel::replicationAt(int row) const
{
    const auto verb = m_verbs.constFind(rows().value(row).key);
    return verb == m_verbs.cend() ? std::nullopt : std::optional(*verb);
}
} // namespace Gui

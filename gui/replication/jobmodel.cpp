// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/jobmodel.h"

#include "core/model/freshfacts.h"
#include "core/model/replicationjob.h"

namespace Gui
{
namespace
{
Cell jobState(Core::ReplicaState state)
{
    const auto cell = [state](const QString &text, Tone tone) {
        return Cell{.text = text, .tone = tone, .sign = true, .order = int(state)};
    };
    switch (state) {
    case Core::ReplicaState::Current:
        return cell(JobModel::tr("On schedule"), Tone::Ok);
    case Core::ReplicaState::FirstRun:
        return cell(JobModel::tr("No replica yet"), Tone::Warning);
    case Core::ReplicaState::Disabled:
        return cell(JobModel::tr("Disabled"), Tone::Warning);
    case Core::ReplicaState::Overdue:
        return cell(JobModel::tr("Overdue"), Tone::Warning);
    case Core::ReplicaState::Failing:
        return cell(JobModel::tr("Failed"), Tone::Warning);
    case Core::ReplicaState::Unknown:
        break;
    }
    return cell(JobModel::tr("Unknown"), Tone::Unknown);
}

Row jobRow(const Core::GuestCopy &job, const ClusterView &view)
{
    const Core::ReplicationJob judged = Core::judgeReplication(job, *view.snapshot);
    const Core::GuestView *guest = guestOf(view, job.guest);
    const QString id = QString::number(job.guest);
    Cell age{.number = true};
    if (judged.age) {
        age.text = Core::durationText(*judged.age);
        age.order = qlonglong(judged.age->count());
    }
    QString details = Core::rendered(judged.detail);
    if (judged.state == Core::ReplicaState::Unknown)
        details = JobModel::tr("Unknown: %1").arg(details);
    return {id + u'/' + job.target.text(),
            guestSubject(job.guest),
            {plainCell(guest ? Core::longGuestName(job.guest, guest->name) : id),
             jobState(judged.state), plainCell(job.target.text()), plainCell(job.schedule), age,
             plainCell(details)}};
}
} // namespace

QStringList JobModel::headings() const
{
    return {tr("Guest"),    tr("State"),       tr("Target"),
            tr("Schedule"), tr("Replica age"), tr("Details")};
}

void JobModel::show(const ClusterView &view, const ClusterSource &)
{
    QList<Row> rows;
    const auto nodes = Core::tellersOf(*view.snapshot, &Core::Machine::guestStorage);
    if (!nodes.empty()) {
        const Core::GuestStorage &files = nodes.front().told;
        for (const Core::GuestCopy &job : files.copies) {
            if (files.settings.contains(job.guest)) // the scheduler skips a deleted guest's job
                rows << jobRow(job, view);
        }
    }
    setRows(rows);
}
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/volumemodel.h"

#include "core/model/health/replicationstatus.h"

namespace Gui
{
namespace
{
Tone toneOfVolume(Core::VolumeState state)
{
    if (state == Core::VolumeState::Current)
        return Tone::Ok;
    if (state == Core::VolumeState::OnlyCopy)
        return Tone::Bad;
    return state == Core::VolumeState::Unknown ? Tone::Unknown : Tone::Warning;
}

Cell writtenBytesCell(const std::optional<Core::Bytes> &bytes)
{
    return {.text = bytes ? Core::sizeText(*bytes) : QString(),
            .number = true,
            .order = bytes ? bytes->value : -1};
}

// `now` is the time on the job's source node.
Row volumeRow(const Core::VolumeReplica &volume, const QDateTime &now)
{
    const auto age = volume.ageAt(now);
    return {volume.volume + u'/' + volume.target.text(),
            {},
            {plainCell(volume.volume),
             {.text = Core::rendered(Core::volumeStateName(volume.state)),
              .tone = toneOfVolume(volume.state),
              .sign = true,
              .order = int(volume.state)},
             plainCell(volume.target.text()),
             {.text = age ? Core::durationText(*age) : QString(),
              .number = true,
              .order = qlonglong(age ? age->count() : -1)},
             writtenBytesCell(volume.writtenSince),
             writtenBytesCell(volume.writtenOnTarget > Core::Bytes() ? volume.writtenOnTarget
                                                                     : std::nullopt)}};
}
} // namespace

QStringList VolumeModel::headings() const
{
    return {tr("Volume"), tr("State"),         tr("Target"),
            tr("Age"),    tr("Written since"), tr("Only on target")};
}

void VolumeModel::show(const ClusterView &view, const ClusterSource &source)
{
    QList<Row> rows;
    for (const Core::JobStatus &status : Core::jobStatusesOf(*view.snapshot)) {
        const std::chrono::milliseconds ahead
            = source.path(status.source).clockOffset.value_or(std::chrono::milliseconds(0));
        for (const Core::VolumeReplica &volume : status.graded.volumes)
            rows << volumeRow(volume, source.now() + ahead);
    }
    setRows(rows);
}
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/recordingedit.h"

#include "core/base/wholefile.h"
#include "core/collect/recordindex.h"

#include <QBuffer>
#include <QFile>

#include <algorithm>

namespace Core
{
namespace
{
constexpr std::chrono::minutes thinnedInterval{10};

QByteArray bytesOfRecording(const Recording &recording)
{
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    RecordingWriter writer(buffer, recording.header);
    for (const Record &record : recording.records)
        writer.add(record);
    writer.finish();
    return buffer.data();
}
} // namespace

void appendRecording(Recording &recording, const Recording &later)
{
    if (later.header.cluster != recording.header.cluster
        || later.header.machines != recording.header.machines)
        return;
    const std::chrono::milliseconds offset(recording.header.started.msecsTo(later.header.started));
    for (Record record : later.records) {
        record.at += offset;
        if (recording.records.isEmpty() || record.at >= recording.records.last().at)
            recording.records << std::move(record);
    }
    recording.complete = recording.complete && later.complete;
}

Recording thinnedRecording(const Recording &recording, const QList<RecordedPeriod> &keptPeriods)
{
    using std::chrono::milliseconds;
    const QDateTime &start = recording.header.started;
    const milliseconds length = recording.records.value(recording.records.size() - 1).at;
    QList<std::pair<milliseconds, milliseconds>> fullDetailPeriods;
    for (const RecordedPeriod &period : keptPeriods) {
        if (period.overlaps({start, start.addMSecs(length.count())}))
            fullDetailPeriods.emplace_back(start.msecsTo(period.from), start.msecsTo(period.until));
    }
    Recording result{recording.header, {}, true};
    LatestRecords pending;
    milliseconds nextSample{0};
    for (qsizetype i = 0; i < recording.records.size(); ++i) {
        const Record &record = recording.records[i];
        pending.add(record);
        const bool last = i + 1 == recording.records.size();
        const bool due
            = record.at >= nextSample && !last && recording.records[i + 1].at > record.at;
        const bool isKept = std::ranges::any_of(fullDetailPeriods, [&record](const auto &span) {
            return span.first <= record.at && record.at <= span.second;
        });
        if (last || due || isKept || std::holds_alternative<RecordedContact>(record.what))
            result.records << std::exchange(pending, {}).stateAt(record.at);
        if (due)
            nextSample = record.at + thinnedInterval;
    }
    return result;
}

Expected<void> thinFile(const RecordingFolder &folder, const RecordingFile &file)
{
    QFile original(file.path);
    if (!original.open(QIODevice::ReadOnly))
        return failure(ErrorKind::Storage,
                       Message::tr("%1 cannot be read: %2", {file.path, original.errorString()}));
    const Expected<Recording> recording = readRecording(original);
    if (!recording)
        return tl::unexpected(recording.error());
    const QByteArray bytes = bytesOfRecording(
        thinnedRecording(*recording, folder.keptPeriods(recording->header.cluster)));
    if (auto written
        = writeAtomically(file.thinnedPath(), bytes, QFile::ReadOwner | QFile::WriteOwner);
        !written)
        return written;
    QFile replacement(file.thinnedPath());
    if (replacement.open(QIODevice::Append))
        replacement.setFileTime(file.period.until, QFileDevice::FileModificationTime);
    original.remove();
    return {};
}
} // namespace Core

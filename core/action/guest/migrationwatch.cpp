// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migrationwatch.h"

#include <algorithm>

namespace Core
{
namespace
{
// Log lines from QemuMigrate.pm in Proxmox VE 3 to 8. After the completion line, qm deactivates the
// disks and ends the old process.
constexpr QByteArrayView migrationDoneLine("migration status: completed\n");
constexpr QByteArrayView migrationStartLine(" starting online/live migration on ");
// The time that qm needs to send a few commands to QEMU's monitor.
constexpr auto copyStartDelay = std::chrono::seconds(1);
// The number of progress reports kept. They span 16 s at QEMU's slow interval, which is enough to
// show a trend.
constexpr int maxTrendPoints = 8;

double seconds(MigrationWatch::Time time)
{
    return double(time.count()) / 1000;
}

Bytes remainingBytesOf(const MigrationProgress &progress)
{
    return progress.remaining.value_or(
        Bytes{std::max<qint64>(0, progress.total.value - progress.transferred.value)});
}
} // namespace

std::optional<StepProgress> MigrationWatch::take(const QByteArray &bytes, Time now)
{
    if (bytes.isEmpty())
        return std::nullopt;
    const qsizetype before = m_log.size();
    m_log += bytes;
    const auto hasNow = [&](QByteArrayView line) {
        return m_log.indexOf(line, std::max<qsizetype>(0, before - line.size())) >= 0;
    };
    m_arrived = m_arrived || hasNow(migrationDoneLine);
    if (!m_begun && hasNow(migrationStartLine))
        m_begun = now;
    const std::optional<StepProgress> disk = parseDiskProgress(before);
    const Expected<Migration> migration
        = parseQmMigrate(QByteArrayView(m_log).first(m_log.lastIndexOf('\n') + 1));
    if (!migration || migration->progress.size() <= m_read)
        return disk;
    m_read = migration->progress.size();
    m_points << Point{migration->progress.last(), now};
    if (m_points.size() > maxTrendPoints)
        m_points.removeFirst();
    return progressAt(m_points.last());
}

// "drive-scsi0: transferred 1.0 GiB of 8.0 GiB (12.50%) in 10s" comes once a second per disk,
// possibly for hours. The last such line is shown verbatim, and none is stored.
std::optional<StepProgress> MigrationWatch::parseDiskProgress(qsizetype from)
{
    std::optional<StepProgress> progressAt;
    qsizetype start = from > 0 ? m_log.lastIndexOf('\n', from - 1) + 1 : 0;
    for (qsizetype end = m_log.indexOf('\n', start); end >= 0; end = m_log.indexOf('\n', start)) {
        const QByteArray line = m_log.sliced(start, end - start);
        if (!line.contains(": transferred")) {
            start = end + 1;
            continue;
        }
        progressAt = StepProgress{message("%1", {QString::fromUtf8(line)}), std::nullopt};
        m_log.remove(start, end + 1 - start);
        ++m_diskLines;
    }
    return progressAt;
}

bool MigrationWatch::copying(Time now) const
{
    return m_read > 0 || (m_begun && now - *m_begun >= copyStartDelay);
}

int MigrationWatch::dropPartialLine()
{
    m_log.truncate(m_log.lastIndexOf('\n') + 1);
    return int(m_log.count('\n')) + m_diskLines;
}

// Whether the remaining data has reached a new low in the recent reports. Also true while there are
// too few reports to decide.
bool MigrationWatch::converges() const
{
    if (m_points.size() < maxTrendPoints || !m_points.last().progress.remaining)
        return true;
    const auto half = m_points.cbegin() + maxTrendPoints / 2;
    const auto less = [](const Point &a, const Point &b) {
        return remainingBytesOf(a.progress) < remainingBytesOf(b.progress);
    };
    const Bytes before
        = remainingBytesOf(std::min_element(m_points.cbegin(), half, less)->progress);
    return remainingBytesOf(std::min_element(half, m_points.cend(), less)->progress) < before;
}

double MigrationWatch::ratePerSecond(const Point &now) const
{
    const Point &first = m_points.first();
    const double time = seconds(now.at - first.at);
    const double sent = double(now.progress.transferred.value - first.progress.transferred.value);
    return time > 0 && sent > 0 ? sent / time : 0;
}

// Data that was sent without reducing the remaining amount was rewritten by the guest.
double MigrationWatch::dirtiedPerSecond(const Point &now) const
{
    const Point &first = m_points.first();
    const double time = seconds(now.at - first.at);
    const double grown
        = double(remainingBytesOf(now.progress).value - remainingBytesOf(first.progress).value)
        / std::max(time, 0.001);
    return std::max(0.0, ratePerSecond(now) + grown);
}

StepProgress MigrationWatch::progressAt(const Point &now) const
{
    const Bytes left = remainingBytesOf(now.progress);
    StepProgress progress;
    progress.fraction = std::clamp(
        1.0 - double(left.value) / double(std::max<qint64>(1, now.progress.total.value)), 0.0, 1.0);
    const double rate = ratePerSecond(now);
    if (rate <= 0) {
        progress.text = Message::tr("%1 sent, %2 of %3 left",
                                    {now.progress.transferred, left, now.progress.total});
    } else if (!converges()) {
        progress.text = Message::tr(
            "Not converging: the guest writes at %1, the link transfers at %2, %3 remaining",
            {Rate{dirtiedPerSecond(now)}, Rate{rate}, left});
    } else {
        const double net = std::max(rate - dirtiedPerSecond(now), rate / 100);
        progress.text = Message::tr("%1 sent, %2 of %3 left, %4, about %5",
                                    {now.progress.transferred, left, now.progress.total, Rate{rate},
                                     std::chrono::milliseconds(std::chrono::seconds(
                                         qint64(double(left.value) / net) + 1))});
    }
    return progress;
}

std::optional<StepProgress> migrationSummary(const Migration &migration)
{
    if (migration.result != MigrationResult::Ok)
        return std::nullopt;
    StepProgress summary;
    summary.fraction = 1;
    const auto took
        = std::chrono::milliseconds(migration.duration.value_or(std::chrono::seconds()));
    summary.text = migration.downtime
        ? Message::tr("migrated in %1, downtime %2", {took, *migration.downtime})
        : Message::tr("migrated in %1", {took});
    return summary;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/history.h"

#include "core/base/lockfile.h"
#include "core/base/log.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <cmath>

namespace Core
{
namespace
{
// The write interval of each tier, in seconds of sample time. A crash loses at most this much.
constexpr std::array<qint64, historyTiers.size()> tierWriteIntervals{60, 300, 300, 300};
constexpr qint64 historyPruneInterval = 600;
constexpr qint64 sampleBatch = 15; // seconds; divides the write intervals, so it delays no write
constexpr qint64 longestSilence = 60; // the longest gap within one observed period, in seconds

// Builds a query's points from the chunks of one tier. Each point merges `merged` slots (lowest
// minimum, mean of the means, highest maximum) and is omitted if all of them are gaps. Points are
// aligned, so that they do not jitter during panning.
QList<HistoryPoint> mergeChunksIntoPoints(const QMap<qint64, HistoryChunk> &chunks,
                                          const HistoryQuery &query, const TierChoice &choice)
{
    const qint64 step = historyTiers[size_t(choice.tier)].step;
    const qint64 width = step * choice.merged;
    QList<HistoryPoint> points;
    double sum = 0; // the sum of the means merged into the last point
    int count = 0;
    for (const HistoryChunk &chunk : chunks) {
        if (chunk.end() <= query.from || chunk.start() >= query.to)
            continue;
        for (int slot = 0; slot < slotsPerChunk; ++slot) {
            const std::optional<HistoryPoint> point = chunk.at(slot);
            if (!point || point->at + step <= query.from || point->at >= query.to)
                continue;
            const qint64 start = point->at - (point->at % width + width) % width;
            if (points.isEmpty() || points.last().at != start) {
                points << HistoryPoint{start, point->minimum, 0, point->maximum};
                sum = 0;
                count = 0;
            }
            HistoryPoint &merged = points.last();
            merged.minimum = std::min(merged.minimum, point->minimum);
            merged.maximum = std::max(merged.maximum, point->maximum);
            sum += double(point->mean);
            merged.mean = float(sum / ++count);
        }
    }
    return points;
}
} // namespace

History::History(QString path, HistoryLimits limits, QObject *parent)
    : QObject(parent), m_path(std::move(path)),
      m_unusable(Error{ErrorKind::Storage, Message::tr("The history is not open"), {}}),
      m_limits(limits), m_written(m_path), m_lock(m_path + QStringLiteral(".lock")), m_read(m_path)
{
}

History::~History()
{
    m_reading.end([this] { m_read.close(); });
    postWaitingSamples();
    m_writing.end([this] {
        static_cast<void>(writeAll());
        m_written.close();
    });
}

Expected<void> History::checkUsable() const
{
    const QMutexLocker lock(&m_mutex);
    return m_unusable ? tl::unexpected(*m_unusable) : Expected<void>();
}

// ---- writer thread

Expected<void> History::openForWriting()
{
    const Expected<void> done = acquireWriterLock().and_then(
        [this] { return m_written.open(HistoryFile::Access::Write); });
    if (!done)
        m_lock.unlock();
    {
        const QMutexLocker lock(&m_mutex);
        m_unusable = done ? std::nullopt : std::optional(done.error());
    }
    if (m_written.wasDamaged())
        emit quarantined(m_path + QStringLiteral(".bad"));
    return done;
}

Expected<void> History::acquireWriterLock()
{
    QDir().mkpath(QFileInfo(m_path).path());
    m_lock.setStaleLockTime(0); // a lock is stale only if its process is gone
    if (acquireLockFile(m_lock))
        return {};
    return failure(
        ErrorKind::Storage,
        m_lock.error() == QLockFile::LockFailedError
            ? Message::tr("Another Binôme instance is recording the history of this cluster")
            : Message::tr("Cannot record the history: %1", {m_path}));
}

void History::extendMonitoredPeriod(qint64 at)
{
    if (m_watched.to == 0 || std::abs(at - m_watched.to) > longestSilence) {
        if (m_watched.to > 0)
            static_cast<void>(reportIfFailed(m_written.keep(m_watched)));
        m_watched.from = at;
    }
    m_watched.to = at;
}

Expected<void> History::addSample(qint64 at, const QList<SeriesValue> &values)
{
    if (const Expected<void> ready = checkUsable(); !ready)
        return ready;
    const HistoryTail::Stored stored = [this](const SeriesKey &key, int tier, qint64 start) {
        const auto chunks = m_written.chunks(key, tier, start, start);
        return chunks && chunks->contains(start)
            ? std::optional(chunks->value(start, {tier, start}))
            : std::nullopt;
    };
    for (const SeriesValue &value : values)
        m_tail.add(at, value, stored);
    m_newest = at;
    extendMonitoredPeriod(at);
    return writeDueTiers(at);
}

Expected<void> History::writeDueTiers(qint64 at)
{
    Expected<void> done;
    for (size_t tier = 0; tier < historyTiers.size(); ++tier) {
        if (std::abs(at - m_writtenAt[tier]) < tierWriteIntervals[tier])
            continue;
        // Staggers the tiers, so that they are not all written in the same second.
        m_writtenAt[tier] = at - at % tierWriteIntervals[tier] + qint64(tier);
        if (const Expected<void> stepResult = write(int(tier)); !stepResult)
            done = stepResult;
    }
    if (std::abs(at - m_prunedAt) >= historyPruneInterval) {
        m_prunedAt = at;
        const auto all = [&] { return m_written.prune(at, m_limits); };
        if (const Expected<void> stepResult
            = reportIfFailed(m_written.pruneNotesAndPeriods(at).and_then(all));
            !stepResult)
            done = stepResult;
    }
    return done;
}

Expected<void> History::write(int tier)
{
    const HistoryChunks chunks = m_tail.take(tier);
    Expected<void> done
        = chunks.isEmpty() ? Expected<void>() : reportIfFailed(m_written.write(chunks));
    if (done && tier == 0 && m_watched.to > 0)
        done = reportIfFailed(m_written.keep(m_watched));
    m_tail.dropFullChunks(); // even if unwritten, to bound memory use
    return done;
}

Expected<void> History::writeAll()
{
    Expected<void> done = checkUsable();
    if (!done)
        return done;
    for (int tier = 0; tier < int(historyTiers.size()); ++tier) {
        if (const Expected<void> stepResult = write(tier); !stepResult)
            done = stepResult;
    }
    return done;
}

Expected<void> History::reportIfFailed(const Expected<void> &done)
{
    if (!done && !m_failing) {
        qCWarning(lcStore) << logText(done.error().what);
        emit failed(done.error());
    }
    m_failing = !done;
    return done;
}

// ---- reader thread

Expected<void> History::openForReading()
{
    return checkUsable().and_then([this] {
        return m_read.isOpen() ? Expected<void>() : m_read.open(HistoryFile::Access::Read);
    });
}

Expected<HistoryResult> History::runHistoryQuery(const HistoryQuery &query)
{
    const qint64 newest = m_newest;
    const TierChoice choice
        = tierFor(query, newest > 0 ? newest : QDateTime::currentSecsSinceEpoch());
    HistoryResult answer{historyTiers[size_t(choice.tier)].step * choice.merged, {}};
    for (const SeriesKey &key : query.series) {
        // Reads the tail first, so that data written meanwhile is in the tail, the file or both.
        const QMap<qint64, HistoryChunk> tail = m_tail.chunks(key, choice.tier);
        auto chunks = m_read.chunks(key, choice.tier, query.from, query.to);
        if (!chunks)
            return tl::unexpected(chunks.error());
        for (const HistoryChunk &chunk : tail)
            chunks->insert(chunk.start(), chunk);
        answer.curves << HistoryCurve{key, mergeChunksIntoPoints(*chunks, query, choice)};
    }
    return answer;
}

// ---- any thread

QFuture<Expected<void>> History::open()
{
    return m_writing.run([this] { return openForWriting(); });
}

QFuture<Expected<void>> History::postWaitingSamples()
{
    const QMutexLocker lock(&m_mutex);
    if (m_waiting.isEmpty())
        return QtFuture::makeReadyFuture(Expected<void>());
    return m_writing.run([this, samples = std::exchange(m_waiting, {})] {
        Expected<void> done;
        for (const auto &[at, values] : samples) {
            if (const Expected<void> added = addSample(at, values); !added)
                done = added;
        }
        return done;
    });
}

QFuture<Expected<void>> History::add(qint64 at, const QList<SeriesValue> &values)
{
    postWaitingSamples();
    return m_writing.run([this, at, values] { return addSample(at, values); });
}

void History::addLater(qint64 at, const QList<SeriesValue> &values)
{
    QMutexLocker lock(&m_mutex);
    m_waiting.emplace_back(at, values);
    const bool isBatchComplete = at / sampleBatch != m_waiting.first().first / sampleBatch;
    lock.unlock();
    if (isBatchComplete)
        postWaitingSamples();
}

QFuture<Expected<void>> History::flush()
{
    postWaitingSamples();
    return m_writing.run([this] { return writeAll(); });
}

QFuture<Expected<void>> History::keep(const QList<PastNote> &notes)
{
    return m_writing.run([this, notes] {
        return checkUsable().and_then([&] { return reportIfFailed(m_written.keep(notes)); });
    });
}

QFuture<Expected<qint64>> History::bytes()
{
    return m_writing.run(
        [this] { return checkUsable().and_then([this] { return m_written.bytes(); }); });
}

QFuture<Expected<HistoryResult>> History::query(const HistoryQuery &query)
{
    return m_reading.run([this, query, added = postWaitingSamples()]() mutable {
        added.waitForFinished();
        return openForReading().and_then([&] { return runHistoryQuery(query); });
    });
}

QFuture<Expected<QList<SeriesKey>>> History::series()
{
    return m_reading.run([this, added = postWaitingSamples()]() mutable {
        added.waitForFinished();
        return openForReading().and_then([this] { return m_read.series(); }).map([this](auto keys) {
            for (const SeriesKey &key : m_tail.series()) {
                if (!keys.contains(key))
                    keys.append(key);
            }
            std::sort(keys.begin(), keys.end());
            return keys;
        });
    });
}

QFuture<Expected<Past>> History::past(qint64 from)
{
    return m_reading.run(
        [this, from] { return openForReading().and_then([&] { return m_read.past(from); }); });
}
} // namespace Core

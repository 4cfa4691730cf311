// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/historyfile.h"
#include "core/store/historytail.h"
#include "core/store/ownthread.h"

#include <QLockFile>
#include <QObject>

#include <atomic>

namespace Core
{
// The time series behind a cluster's graphs. Their file is expendable: a damaged one is renamed,
// and a full disk loses only the newest minutes. A lock file beside it ensures that only one
// console writes. Writing and reading each have their own thread, and any thread may call. Every
// future gets exactly one result, by value; writes complete in call order.
class History : public QObject
{
    Q_OBJECT
public:
    explicit History(QString path, HistoryLimits limits = {}, QObject *parent = nullptr);
    ~History() override; // flushes unwritten data, as far as the disk allows

    // Fails with Storage if the file is locked by another console, is from a newer release, or
    // cannot be created. All other calls then return the same error. Before open() completes, they
    // return another error.
    QFuture<Expected<void>> open();
    // Adds the values of one second (UTC, since the epoch). Queries see them at once; they reach
    // the file within a minute. Fails with Storage if a scheduled write failed, which leaves a gap
    // for that minute.
    QFuture<Expected<void>> add(qint64 at, const QList<SeriesValue> &values);
    // The same, but the writer is woken only every few seconds or by a query, because waking it
    // costs more than adding. A failure is reported by failed() alone.
    void addLater(qint64 at, const QList<SeriesValue> &values);
    QFuture<Expected<void>> flush(); // writes everything to the file now
    // At most query.points per series, from the finest tier that still covers the range.
    QFuture<Expected<HistoryResult>> query(const HistoryQuery &query);
    QFuture<Expected<QList<SeriesKey>>> series(); // all series ever recorded, sorted
    QFuture<Expected<qint64>> bytes(); // the size on disk
    // The notes are on disk when the future finishes.
    QFuture<Expected<void>> keep(const QList<PastNote> &notes);
    // `from` is in seconds since the epoch. Notes are kept for a month.
    QFuture<Expected<Past>> past(qint64 from);

signals:
    void failed(const Core::Error &error); // a write failed; not repeated until one succeeds
    void quarantined(const QString &file); // a damaged file was replaced by a new one

private:
    using Samples = QList<std::pair<qint64, QList<SeriesValue>>>;
    Expected<void> checkUsable() const;
    QFuture<Expected<void>> postWaitingSamples();
    Expected<void> addSample(qint64 at, const QList<SeriesValue> &values);
    Expected<void> openForWriting();
    Expected<void> acquireWriterLock();
    void extendMonitoredPeriod(qint64 at);
    Expected<void> writeDueTiers(qint64 at);
    Expected<void> write(int tier);
    Expected<void> writeAll();
    Expected<void> reportIfFailed(const Expected<void> &done);
    Expected<void> openForReading();
    Expected<HistoryResult> runHistoryQuery(const HistoryQuery &query);

    const QString m_path;
    HistoryTail m_tail;
    mutable QMutex m_mutex;
    std::optional<Error> m_unusable; // guarded by m_mutex
    Samples m_waiting; // guarded by m_mutex
    // The time of the newest added value, which is in the past during a replay; 0 before the first
    // value.
    std::atomic<qint64> m_newest = 0;

    // Used by the writer thread.
    const HistoryLimits m_limits;
    HistoryFile m_written;
    QLockFile m_lock;
    std::array<qint64, historyTiers.size()> m_writtenAt{};
    qint64 m_prunedAt = 0;
    Watched m_watched; // the current period
    bool m_failing = false;
    OwnThread m_writing;

    // Used by the reader thread.
    HistoryFile m_read;
    OwnThread m_reading;
};
} // namespace Core

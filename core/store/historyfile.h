// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/store/historychunk.h"
#include "core/store/historypast.h"
#include "core/store/sqlite.h"

#include <QHash>
#include <QMap>

namespace Core
{
struct HistoryLimits {
    qint64 bytes = 180 * 1024 * 1024; // maximum file size; the oldest data is pruned first
};

// history.db: SQLite in WAL mode. Tables: series(id, node, subject, quantity), chunk(series, tier,
// start, data), past(at, subject, what), watched(began, until). One connection, used in the thread
// that opened it.
class HistoryFile
{
public:
    enum class Access : quint8 { Write, Read };
    explicit HistoryFile(QString path);

    // With Write access, creates the file. A damaged file is renamed to PATH.bad (only one is kept)
    // and replaced. Fails with Storage if the file cannot be created or is from a newer release.
    Expected<void> open(Access access);
    // Writes atomically. Fails with Storage if the disk is full or missing.
    Expected<void> write(const QList<std::pair<SeriesKey, HistoryChunk>> &chunks);
    // Deletes data older than its tier's retention, and more if the file is above its limit.
    Expected<void> prune(qint64 now, const HistoryLimits &limits);
    Expected<QList<SeriesKey>> series();
    // Returns the chunks of a tier that overlap [from, to], keyed by start time. Damaged chunks are
    // skipped.
    Expected<QMap<qint64, HistoryChunk>> chunks(const SeriesKey &key, int tier, qint64 from,
                                                qint64 to);
    // Stores the window's timeline and events atomically.
    Expected<void> keep(const QList<PastNote> &notes);
    Expected<void> keep(const Watched &watched); // extends the period with the same start
    Expected<Past> past(qint64 from); // `from` is in seconds since the epoch
    Expected<void> pruneNotesAndPeriods(qint64 now);
    Expected<qint64> bytes(); // the file size without its free pages
    bool isOpen() const { return m_sqlite.isOpen(); }
    void close();
    bool wasDamaged() const { return m_damaged; } // whether open() found the file damaged

private:
    Expected<void> openDatabase(Access access);
    void renameDamagedFile();
    // Returns 0 if the series was never written.
    Expected<qint64> idOf(const SeriesKey &key, Access access);
    Expected<QList<PastNote>> notes(const QString &where); // oldest first
    Expected<void> releaseFreePages(); // returns free pages to the file system

    Sqlite m_sqlite;
    QHash<SeriesKey, qint64> m_ids;
    bool m_damaged = false;
};
} // namespace Core

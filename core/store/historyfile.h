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
    qint64 bytes = 180 * 1024 * 1024; // of the file; what is older goes first
};

// history.db: SQLite in WAL mode. Tables: series(id, node, subject, quantity), chunk(series, tier,
// start, data), past(at, subject, what), watched(began, until). One connection, used in the thread
// that opened it.
class HistoryFile
{
public:
    enum class Access : quint8 { Write, Read };
    explicit HistoryFile(QString path);

    // Write: makes the file, and when it is damaged puts it aside as PATH.bad (one such file is
    // kept) and makes a new one. Storage: it cannot be made, or a newer release made it.
    Expected<void> open(Access access);
    // All or nothing. Storage: the disk is full or gone.
    Expected<void> write(const QList<std::pair<SeriesKey, HistoryChunk>> &chunks);
    // What is older than its tier keeps, and more when the file is above its limit.
    Expected<void> prune(qint64 now, const HistoryLimits &limits);
    Expected<QList<SeriesKey>> series();
    // The chunks of a tier that touch [from, to], by their start. Damaged ones are left out.
    Expected<QMap<qint64, HistoryChunk>> chunks(const SeriesKey &key, int tier, qint64 from,
                                                qint64 to);
    // The window's timeline and events; all or nothing.
    Expected<void> keep(const QList<PastNote> &notes);
    Expected<void> keep(const Watched &watched); // grows the stretch that began then
    Expected<Past> past(qint64 from); // s since the epoch
    Expected<void> prunePast(qint64 now);
    Expected<qint64> bytes(); // used in the file, its free pages left out
    bool isOpen() const { return m_sqlite.isOpen(); }
    void close();
    bool wasDamaged() const { return m_damaged; } // at open()

private:
    Expected<void> connectTo(Access access);
    void putAside();
    Expected<qint64> idOf(const SeriesKey &key, Access access); // 0: it was never written
    Expected<QList<PastNote>> notes(const QString &where); // oldest first
    Expected<void> giveBack(); // free pages to the system

    Sqlite m_sqlite;
    QHash<SeriesKey, qint64> m_ids;
    bool m_damaged = false;
};
} // namespace Core

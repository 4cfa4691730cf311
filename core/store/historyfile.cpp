// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/historyfile.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>

#include <algorithm>

namespace Core
{
namespace
{
constexpr qint64 noteRetention = 31 * 86'400; // in seconds
constexpr int maxNotesPerQuery = 10'000; // per query; the newest are returned
} // namespace

HistoryFile::HistoryFile(QString path)
    : m_sqlite(std::move(path), QT_TRANSLATE_NOOP("Core", "Cannot record the history: %1"))
{
}

void HistoryFile::close()
{
    m_ids.clear();
    m_sqlite.close();
}

Expected<void> HistoryFile::openDatabase(Access access)
{
    if (access == Access::Read)
        return m_sqlite.open(QStringLiteral("QSQLITE_BUSY_TIMEOUT=2000;QSQLITE_OPEN_READONLY"));
    const Expected<qint64> pages
        = m_sqlite.open(QStringLiteral("QSQLITE_BUSY_TIMEOUT=2000")).and_then([this] {
              return m_sqlite.number(QStringLiteral("PRAGMA page_count"));
          });
    // Only a new file can take this setting, and repeating it would need the write lock.
    const Expected<void> prepared = pages.and_then([this](qint64 count) {
        return count == 0 ? m_sqlite.run(QStringLiteral("PRAGMA auto_vacuum=INCREMENTAL"))
                          : Expected<void>();
    });
    return prepared.and_then([this] {
        return m_sqlite.ensureSchema(
            QT_TRANSLATE_NOOP("Core", "The history was written by a newer release"),
            {"PRAGMA journal_mode=WAL", "PRAGMA synchronous=NORMAL",
             "PRAGMA journal_size_limit=16777216",
             "CREATE TABLE IF NOT EXISTS series(id INTEGER PRIMARY KEY, node TEXT NOT NULL, "
             "subject TEXT NOT NULL, quantity TEXT NOT NULL, UNIQUE(node, subject, quantity))",
             "CREATE TABLE IF NOT EXISTS chunk(series INTEGER NOT NULL, tier INTEGER NOT NULL, "
             "start INTEGER NOT NULL, data BLOB NOT NULL, PRIMARY KEY(series, tier, start)) "
             "WITHOUT ROWID",
             "CREATE TABLE IF NOT EXISTS past(at INTEGER NOT NULL, subject TEXT NOT NULL, what "
             "TEXT NOT NULL)",
             "CREATE INDEX IF NOT EXISTS past_at ON past(at)",
             "CREATE TABLE IF NOT EXISTS watched(began INTEGER PRIMARY KEY, until INTEGER NOT "
             "NULL)"});
    });
}

void HistoryFile::renameDamagedFile()
{
    close();
    const QString renamedPath = m_sqlite.path() + QStringLiteral(".bad");
    QFile::remove(renamedPath);
    if (!QFile::rename(m_sqlite.path(), renamedPath))
        QFile::remove(m_sqlite.path());
    QFile::remove(m_sqlite.path() + QStringLiteral("-wal"));
    QFile::remove(m_sqlite.path() + QStringLiteral("-shm"));
    m_damaged = true;
}

Expected<void> HistoryFile::open(Access access)
{
    if (access == Access::Write)
        QDir().mkpath(QFileInfo(m_sqlite.path()).path());
    Expected<void> done = openDatabase(access);
    if (!done && access == Access::Write && Sqlite::isCorruptionError(done.error())) {
        renameDamagedFile();
        done = openDatabase(access);
    }
    if (!done)
        close();
    return done;
}

Expected<qint64> HistoryFile::idOf(const SeriesKey &key, Access access)
{
    if (const auto known = m_ids.constFind(key); known != m_ids.constEnd())
        return *known;
    const QVariantList names{key.node.text(), key.subject, word(key.quantity)};
    Expected<void> insertResult;
    if (access == Access::Write)
        insertResult = m_sqlite.run(
            QStringLiteral("INSERT OR IGNORE INTO series(node, subject, quantity) VALUES(?, ?, ?)"),
            names);
    const Expected<qint64> id = insertResult.and_then([&] {
        return m_sqlite.number(
            QStringLiteral("SELECT id FROM series WHERE node=? AND subject=? AND quantity=?"),
            names);
    });
    if (id.value_or(0) > 0)
        m_ids.insert(key, *id);
    return id;
}

Expected<void> HistoryFile::write(const QList<std::pair<SeriesKey, HistoryChunk>> &chunks)
{
    const Expected<void> written = m_sqlite.transaction([&]() -> Expected<void> {
        QList<QVariantList> rows;
        for (const auto &[key, chunk] : chunks) {
            const Expected<qint64> id = idOf(key, Access::Write);
            if (!id)
                return tl::unexpected(id.error());
            rows << QVariantList{*id, chunk.tier(), chunk.start(), chunk.encoded()};
        }
        return m_sqlite.runForEach(
            QStringLiteral("INSERT OR REPLACE INTO chunk VALUES(?, ?, ?, ?)"), rows);
    });
    if (!written)
        m_ids.clear(); // the ids assigned in this transaction are no longer valid
    return written;
}

Expected<qint64> HistoryFile::bytes()
{
    constexpr qint64 pageBytes = 4096;
    const Expected<qint64> pages = m_sqlite.number(QStringLiteral("PRAGMA page_count"));
    const Expected<qint64> unused = m_sqlite.number(QStringLiteral("PRAGMA freelist_count"));
    if (!pages || !unused)
        return tl::unexpected(pages ? unused.error() : pages.error());
    return (*pages - *unused) * pageBytes;
}

Expected<void> HistoryFile::prune(qint64 now, const HistoryLimits &limits)
{
    for (double share = 1; share > 0.001; share *= 0.8) {
        for (int tier = 0; tier < int(historyTiers.size()); ++tier) {
            const qint64 kept = qint64(double(historyTiers[size_t(tier)].kept) * share);
            // One range per series, because the key starts with the series.
            const Expected<void> done
                = m_sqlite.run(QStringLiteral("DELETE FROM chunk WHERE tier=? AND start<? AND "
                                              "series IN (SELECT id FROM series)"),
                               {tier, now - kept - HistoryChunk::length(tier)});
            if (!done)
                return done;
        }
        const Expected<qint64> used = bytes();
        if (!used)
            return tl::unexpected(used.error());
        if (*used <= limits.bytes)
            break;
    }
    return releaseFreePages();
}

// The pragma frees one page per step, and a query runs one step. Pages above the limit wait for the
// next call, because other writers are blocked meanwhile.
Expected<void> HistoryFile::releaseFreePages()
{
    constexpr qint64 maxPagesPerRelease = 5000; // 20 MB
    const Expected<qint64> unused = m_sqlite.number(QStringLiteral("PRAGMA freelist_count"));
    if (!unused || *unused == 0)
        return unused.map([](qint64) {});
    return m_sqlite.transaction([&] {
        Expected<void> done;
        for (qint64 i = 0; done && i < std::min(*unused, maxPagesPerRelease); ++i)
            done = m_sqlite.run(QStringLiteral("PRAGMA incremental_vacuum"));
        return done;
    });
}

Expected<QList<SeriesKey>> HistoryFile::series()
{
    QList<SeriesKey> keys;
    const auto take = [&](const QSqlQuery &row) {
        const auto quantity = stateFromName<Quantity>(row.value(2).toString());
        if (row.value(2).toString() == word(quantity)) // otherwise it is from a later release
            keys << SeriesKey{NodeName(row.value(0).toString()), row.value(1).toString(), quantity};
    };
    return m_sqlite.read(QStringLiteral("SELECT node, subject, quantity FROM series"), {}, take)
        .map([&] { return keys; });
}

Expected<QMap<qint64, HistoryChunk>> HistoryFile::chunks(const SeriesKey &key, int tier,
                                                         qint64 from, qint64 to)
{
    QMap<qint64, HistoryChunk> found;
    const auto take = [&](const QSqlQuery &row) {
        const qint64 start = row.value(0).toLongLong();
        if (const auto chunk = HistoryChunk::decoded(tier, start, row.value(1).toByteArray()))
            found.insert(start, *chunk);
    };
    return idOf(key, Access::Read)
        .and_then([&](qint64 id) {
            return m_sqlite.read(QStringLiteral("SELECT start, data FROM chunk WHERE series=? AND "
                                                "tier=? AND start BETWEEN ? AND ? ORDER BY start"),
                                 {id, tier, HistoryChunk::startOf(tier, from), to}, take);
        })
        .map([&] { return found; });
}

Expected<void> HistoryFile::keep(const QList<PastNote> &notes)
{
    return m_sqlite.transaction([&] {
        Expected<void> done;
        for (auto note = notes.cbegin(); done && note != notes.cend(); ++note)
            done = m_sqlite.run(
                QStringLiteral("INSERT INTO past VALUES(?, ?, ?)"),
                {note->at, note->subject,
                 QString::fromUtf8(QJsonDocument(note->what).toJson(QJsonDocument::Compact))});
        return done;
    });
}

Expected<void> HistoryFile::keep(const Watched &watched)
{
    return m_sqlite.run(QStringLiteral("INSERT OR REPLACE INTO watched VALUES(?, ?)"),
                        {watched.from, watched.to});
}

Expected<QList<PastNote>> HistoryFile::notes(const QString &where)
{
    QList<PastNote> notes;
    const auto take = [&](const QSqlQuery &row) {
        notes.prepend({row.value(0).toLongLong(), row.value(1).toString(),
                       QJsonDocument::fromJson(row.value(2).toString().toUtf8()).object()});
    };
    return m_sqlite
        .read(
            QStringLiteral(
                "SELECT at, subject, what FROM past WHERE %1 ORDER BY at DESC, rowid DESC LIMIT %2")
                .arg(where)
                .arg(maxNotesPerQuery),
            {}, take)
        .map([&] { return notes; });
}

Expected<Past> HistoryFile::past(qint64 from)
{
    // In a file created by the first release, this table is missing until the file is opened for
    // writing.
    const Expected<qint64> tables
        = m_sqlite.number(QStringLiteral("SELECT count(*) FROM sqlite_master WHERE name='past'"));
    if (tables && *tables == 0)
        return Past();
    const auto older = notes(
        QStringLiteral("at<%1 AND subject='%2'").arg(from * 1000).arg(PastNote::permanentSubject));
    const auto newer = notes(QStringLiteral("at>=%1").arg(from * 1000));
    if (!older || !newer)
        return tl::unexpected((older ? newer : older).error());
    Past past{*older + *newer, {}};
    const auto take = [&](const QSqlQuery &row) {
        past.watched << Watched{row.value(0).toLongLong(), row.value(1).toLongLong()};
    };
    return m_sqlite
        .read(QStringLiteral("SELECT began, until FROM watched WHERE until>=? ORDER BY began"),
              {from}, take)
        .map([&] { return past; });
}

Expected<void> HistoryFile::pruneNotesAndPeriods(qint64 now)
{
    const qint64 oldest = now - noteRetention;
    return m_sqlite
        .run(QStringLiteral("DELETE FROM past WHERE at<? AND subject<>?"),
             {oldest * 1000, QString(PastNote::permanentSubject)})
        .and_then([&] {
            return m_sqlite.run(QStringLiteral("DELETE FROM watched WHERE until<?"), {oldest});
        });
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentfile.h"

#include "core/incidents/incidentjson.h"
#include "core/incidents/incidentmigration.h"
#include "core/incidents/lastwrites.h"

#include <QJsonDocument>
#include <QUuid>

#include <limits>
#include <utility>

namespace Core
{
namespace
{
using namespace Qt::StringLiterals;

constexpr qint64 incidentFormat = 1;
constexpr qint64 sameIncidentMarginMs = 60'000;
// SQLite has no queue, so one of many writers on a loaded machine can wait for a long time.
constexpr int incidentLockTimeoutMs = 30'000;
constexpr qint64 stillOpen = std::numeric_limits<qint64>::max();
const QString fileMarker = u"file"_s;

// Sqlite::openOrRecreate() sets a file aside if preparing it fails with this code.
tl::unexpected<Error> unusableIncidentFileError()
{
    return failure(ErrorKind::Storage,
                   Message::tr("The incident file is damaged, or was written by a newer version"),
                   u"11"_s); // SQLITE_CORRUPT
}

qint64 endMsOf(const IncidentRecord &record)
{
    return record.until.isValid() ? record.until.toMSecsSinceEpoch() : stillOpen;
}
} // namespace

IncidentFile::IncidentFile(QString path, QString historyFile, Access access)
    : m_sqlite(std::move(path), QT_TRANSLATE_NOOP("Core", "Cannot store incidents: %1")),
      m_historyFile(std::move(historyFile)), m_access(access),
      m_earlierWrites(pendingWriteSemaphores(m_sqlite.path()))
{
}

template <typename Job> auto IncidentFile::withOpenFile(Job job) -> decltype(job())
{
    decltype(job()) done = open().and_then(job);
    if (!done && Sqlite::isCorruptionError(done.error())) {
        m_foundDamage = true;
        close();
        done = open().and_then(job);
    }
    if (!done)
        close();
    return done;
}

Expected<void> IncidentFile::open()
{
    if (m_sqlite.isOpen())
        return {};
    for (const std::shared_ptr<QSemaphore> &written : std::as_const(m_earlierWrites)) {
        if (written->tryAcquire(1, incidentLockTimeoutMs))
            written->release();
    }
    m_earlierWrites.clear();
    const QString options = u"QSQLITE_BUSY_TIMEOUT=%1"_s.arg(incidentLockTimeoutMs);
    if (m_access == Access::ExistingOnly)
        return m_sqlite.open(options).and_then([this] { return prepare(); });
    const Expected<void> opened = m_sqlite.openOrRecreate(options, [this] { return prepare(); });
    if (!m_sqlite.damagedFilePath().isEmpty())
        m_setAsideAs = m_sqlite.damagedFilePath();
    return opened;
}

// Writes nothing to an existing file, so that it can be read on a full disk.
Expected<void> IncidentFile::prepare()
{
    const bool foundDamage = std::exchange(m_foundDamage, false);
    const Expected<qint64> format = m_sqlite.number(u"PRAGMA user_version"_s);
    if (!format)
        return tl::unexpected(format.error());
    if (*format == 0)
        return m_sqlite.transaction([this] { return create(); });
    if (*format != incidentFormat)
        return unusableIncidentFileError();
    // No error limit is passed, because SQLite 3.46 would interpret it as the name of a table.
    const Expected<qint64> integrityResult
        = m_sqlite.number(u"SELECT quick_check='ok' FROM pragma_quick_check LIMIT 1"_s);
    if (!integrityResult && !Sqlite::isCorruptionError(integrityResult.error()))
        return tl::unexpected(integrityResult.error());
    if (integrityResult && *integrityResult == 1 && !foundDamage)
        return {};
    IncidentBatch readable;
    static_cast<void>(select({}, {}, readable)); // expected to fail part way
    m_salvaged = readable.records;
    return unusableIncidentFileError();
}

// Another process may have created the file since prepare() checked.
Expected<void> IncidentFile::create()
{
    for (const QString &statement :
         {u"CREATE TABLE IF NOT EXISTS incident(id TEXT PRIMARY KEY, number INTEGER NOT NULL "
          "UNIQUE, began INTEGER NOT NULL, ended INTEGER NOT NULL, record TEXT NOT NULL)"_s,
          u"CREATE INDEX IF NOT EXISTS incident_time ON incident(ended, began)"_s,
          u"CREATE TABLE IF NOT EXISTS marker(name TEXT PRIMARY KEY, value TEXT)"_s,
          u"PRAGMA user_version=%1"_s.arg(incidentFormat)}) {
        if (const Expected<void> done = m_sqlite.run(statement); !done)
            return done;
    }
    for (const IncidentRecord &record : m_salvaged + migratedIncidents(m_historyFile)) {
        if (const Expected<void> done = apply({IncidentChange::Kind::Merge, record}); !done)
            return done;
    }
    return m_sqlite.run(u"INSERT OR IGNORE INTO marker VALUES(?, ?)"_s,
                        {fileMarker, QUuid::createUuid().toString(QUuid::Id128)});
}

Expected<void> IncidentFile::select(const QString &clause, const QVariantList &values,
                                    IncidentBatch &batch)
{
    bool allReadable = true;
    const auto take = [&](const QSqlQuery &row) {
        const Expected<IncidentRecord> record
            = incidentFromJson(QJsonDocument::fromJson(row.value(1).toByteArray()).object());
        batch.cursor.number = row.value(0).toLongLong();
        if (record)
            batch.records << *record;
        else
            allReadable = false;
    };
    const Expected<void> done = m_sqlite.read(
        u"SELECT number, CAST(record AS BLOB) FROM incident "_s + clause, values, take);
    if (done && !allReadable)
        return unusableIncidentFileError();
    return done;
}

Expected<void> IncidentFile::apply(const IncidentChange &change)
{
    const IncidentRecord &changedIncident = change.record;
    const qint64 latestStart = changedIncident.until.isValid()
        ? endMsOf(changedIncident) + sameIncidentMarginMs
        : stillOpen;
    IncidentBatch candidates;
    const Expected<void> found
        = select(u"WHERE id=? OR (ended>=? AND began<=?)"_s,
                 {changedIncident.id,
                  changedIncident.from.toMSecsSinceEpoch() - sameIncidentMarginMs, latestStart},
                 candidates);
    if (!found)
        return found;
    sortIncidents(candidates.records);
    const IncidentRecord *record = applyChange(candidates.records, change);
    if (!record)
        return {};
    const QByteArray json = QJsonDocument(incidentToJson(*record)).toJson(QJsonDocument::Compact);
    return m_sqlite.run(
        u"INSERT OR REPLACE INTO incident VALUES(?, "
        "(SELECT coalesce(max(number), 0) + 1 FROM incident), ?, ?, ?)"_s,
        {record->id, record->from.toMSecsSinceEpoch(), endMsOf(*record), QString::fromUtf8(json)});
}

Expected<void> IncidentFile::write(const QList<IncidentChange> &changes,
                                   const IncidentMarkers &markers)
{
    const auto writeAll = [&] {
        Expected<void> done;
        for (auto change = changes.cbegin(); done && change != changes.cend(); ++change)
            done = apply(*change);
        for (auto marker = markers.cbegin(); done && marker != markers.cend(); ++marker)
            done = m_sqlite.run(u"INSERT OR REPLACE INTO marker VALUES(?, ?)"_s,
                                {marker.key(), *marker});
        return done;
    };
    if (changes.isEmpty() && markers.isEmpty())
        return {};
    return withOpenFile([&] { return m_sqlite.transaction(writeAll); });
}

Expected<IncidentBatch> IncidentFile::read(const IncidentCursor &after, int limit)
{
    return withOpenFile([&] {
        IncidentBatch batch;
        const auto takeMarker = [&batch](const QSqlQuery &row) {
            batch.markers.insert(row.value(0).toString(), row.value(1).toString());
        };
        return m_sqlite.read(u"SELECT name, value FROM marker"_s, {}, takeMarker)
            .and_then([&] {
                batch.cursor.file = batch.markers.take(fileMarker);
                batch.cursor.number = batch.cursor.file == after.file ? after.number : 0;
                return select(u"WHERE number>? ORDER BY number LIMIT ?"_s,
                              {batch.cursor.number, limit}, batch);
            })
            .map([&batch] { return batch; });
    });
}

Message quarantinedFileMessage(const QString &newName)
{
    return Message::tr(
        "The incident file was damaged or written by a newer version. It was renamed to %1",
        {newName});
}
} // namespace Core

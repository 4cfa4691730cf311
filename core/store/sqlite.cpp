// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/sqlite.h"

#include "core/base/privatefile.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QDir>
#include <QFileInfo>
#include <QSqlError>
#include <QThread>
#include <QUuid>

namespace Core
{
namespace
{
// SQLite's primary result codes (sqlite3.h). QSqlError passes them in the lowest byte; the higher
// bytes hold the extended code.
constexpr int sqliteBusyCode = 5; // SQLITE_BUSY
constexpr int sqliteCorruptCode = 11; // SQLITE_CORRUPT
constexpr int sqliteFullCode = 13; // SQLITE_FULL
constexpr int sqliteNotADatabaseCode = 26; // SQLITE_NOTADB
constexpr qint64 formatVersion = 1; // shared by all database files

// The switch to WAL turns a read lock into a write lock, for which SQLite fails without waiting.
Expected<void> runWhenUnlocked(Sqlite &database, const QString &sql)
{
    constexpr unsigned long pause = 10; // ms
    const QDeadlineTimer deadline(
        database.number(QStringLiteral("PRAGMA busy_timeout")).value_or(0));
    Expected<void> done = database.run(sql);
    while (!done && Sqlite::isLocked(done.error()) && !deadline.hasExpired()) {
        QThread::msleep(pause);
        done = database.run(sql);
    }
    return done;
}
} // namespace

Sqlite::Sqlite(QString path, const char *errorText)
    : m_path(std::move(path)), m_connection(QUuid::createUuid().toString(QUuid::Id128)),
      m_errorText(errorText)
{
}

Sqlite::~Sqlite()
{
    close();
}

Expected<void> Sqlite::open(const QString &options)
{
    close();
    QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), m_connection);
    database.setDatabaseName(m_path);
    database.setConnectOptions(options);
    if (!database.open())
        return sqlFailure(database.lastError());
    // Must run before the first statement, because new side files inherit the mode of the database.
    for (const char *suffix : {"", "-wal", "-shm", "-journal"})
        makePrivate(m_path + QLatin1StringView(suffix));
    return {};
}

Expected<void> Sqlite::openOrRecreate(const QString &options,
                                      const std::function<Expected<void>()> &prepare)
{
    m_damagedFilePath.clear();
    QDir().mkpath(QFileInfo(m_path).path());
    const auto tried = [&] { return open(options).and_then(prepare); };
    Expected<void> done = tried();
    if (!done && isCorruptionError(done.error()))
        done = renameDamagedFile().and_then([&](const QString &renamedPath) {
            m_damagedFilePath = renamedPath;
            return tried();
        });
    if (!done)
        close();
    return done;
}

void Sqlite::close()
{
    if (QSqlDatabase::contains(m_connection))
        QSqlDatabase::removeDatabase(m_connection);
}

Expected<void> Sqlite::ensureSchema(const char *newer,
                                    std::initializer_list<const char *> statements)
{
    const Expected<qint64> version = number(QStringLiteral("PRAGMA user_version"));
    if (!version)
        return tl::unexpected(version.error());
    if (*version > formatVersion)
        return failure(ErrorKind::Storage, message(newer));
    for (const char *sql : statements) {
        if (const Expected<void> done = runWhenUnlocked(*this, QString::fromLatin1(sql)); !done)
            return done;
    }
    Expected<void> stamped; // only once, so that opening a file needs no write lock
    if (*version != formatVersion)
        stamped = run(QStringLiteral("PRAGMA user_version=%1").arg(formatVersion));
    QString found; // finds a damaged page now rather than during an operation
    return stamped
        .and_then([&] {
            return read(QStringLiteral("PRAGMA quick_check(1)"), {},
                        [&](const QSqlQuery &row) { found = row.value(0).toString(); });
        })
        .and_then([&]() -> Expected<void> {
            if (found == QStringLiteral("ok"))
                return {};
            return sqlFailure(QSqlError({}, found, {}, QString::number(sqliteCorruptCode)));
        });
}

Expected<void> Sqlite::run(const QString &sql, const QVariantList &values)
{
    return read(sql, values, {});
}

Expected<void> Sqlite::runForEach(const QString &sql, const QList<QVariantList> &rows)
{
    QSqlQuery query(QSqlDatabase::database(m_connection));
    if (!query.prepare(sql))
        return sqlFailure(query.lastError());
    for (const QVariantList &values : rows) {
        for (int position = 0; position < values.size(); ++position)
            query.bindValue(position, values[position]);
        if (!query.exec())
            return sqlFailure(query.lastError());
    }
    return {};
}

Expected<qint64> Sqlite::number(const QString &sql, const QVariantList &values)
{
    qint64 first = 0;
    return read(sql, values, [&](const QSqlQuery &row) { first = row.value(0).toLongLong(); })
        .map([&] { return first; });
}

Expected<void> Sqlite::read(const QString &sql, const QVariantList &values, const LineHandler &take)
{
    QSqlQuery query(QSqlDatabase::database(m_connection));
    query.setForwardOnly(true);
    const bool isParsed = query.prepare(sql);
    for (const QVariant &value : values)
        query.addBindValue(value);
    if (!isParsed || !query.exec())
        return sqlFailure(query.lastError());
    while (take && query.next())
        take(query);
    if (query.lastError().isValid()) // next() also returns false on an error
        return sqlFailure(query.lastError());
    return {};
}

tl::unexpected<Error> Sqlite::sqlFailure(const QSqlError &error) const
{
    const QString errorDetail
        = error.databaseText().isEmpty() ? error.driverText() : error.databaseText();
    return failure(ErrorKind::Storage, message(m_errorText, {errorDetail}),
                   error.nativeErrorCode());
}

bool Sqlite::isCorruptionError(const Error &error)
{
    const int code = error.detail.toInt() & 0xff;
    return code == sqliteCorruptCode || code == sqliteNotADatabaseCode;
}

bool Sqlite::isLocked(const Error &error)
{
    return (error.detail.toInt() & 0xff) == sqliteBusyCode;
}

bool Sqlite::isDiskFull(const Error &error)
{
    return (error.detail.toInt() & 0xff) == sqliteFullCode;
}

Expected<QString> Sqlite::renameDamagedFile()
{
    close();
    const QString stamp
        = QDateTime::currentDateTimeUtc().toString(QStringLiteral("yyyyMMdd-HHmmss"));
    QString renamedPath = m_path + QStringLiteral(".bad-") + stamp;
    for (int i = 1; QFile::exists(renamedPath); ++i)
        renamedPath = m_path + QStringLiteral(".bad-%1-%2").arg(stamp).arg(i);
    if (!QFile::rename(m_path, renamedPath))
        return failure(ErrorKind::Storage,
                       Message::tr("%1 is damaged and cannot be renamed", {m_path}));
    QFile::rename(m_path + QStringLiteral("-journal"), renamedPath + QStringLiteral("-journal"));
    return renamedPath;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/confhistoryfile.h"

#include <QCryptographicHash>

#include <algorithm>

namespace Core
{
namespace
{
QVariant milliseconds(const QDateTime &at)
{
    return at.toMSecsSinceEpoch();
}

QDateTime timeFromColumn(const QSqlQuery &row, int column)
{
    return QDateTime::fromMSecsSinceEpoch(row.value(column).toLongLong(), Qt::UTC);
}

// Selects the current version at each location, which is that location's newest row.
const QString current = QStringLiteral("SELECT conf FROM sight WHERE conf IS NOT NULL AND id IN "
                                       "(SELECT MAX(id) FROM sight GROUP BY node, place)");
} // namespace

ConfHistoryFile::ConfHistoryFile(const QString &path, ConfHistoryLimits limits)
    : m_database(path,
                 QT_TRANSLATE_NOOP("Core", "Cannot read or write the configuration history: %1")),
      m_limits(limits)
{
}

Expected<void> ConfHistoryFile::open()
{
    return m_database.openOrRecreate(QStringLiteral("QSQLITE_BUSY_TIMEOUT=5000"), [this] {
        return m_database.ensureSchema(
            QT_TRANSLATE_NOOP("Core", "The configuration history was written by a newer release"),
            {"PRAGMA journal_mode=DELETE", "PRAGMA synchronous=FULL",
             "CREATE TABLE IF NOT EXISTS conf(id INTEGER PRIMARY KEY AUTOINCREMENT, sum BLOB NOT "
             "NULL UNIQUE, number INTEGER, wellFormed INTEGER NOT NULL, bytes INTEGER NOT NULL, "
             "text BLOB)",
             "CREATE TABLE IF NOT EXISTS sight(id INTEGER PRIMARY KEY AUTOINCREMENT, conf INTEGER, "
             "node TEXT NOT NULL, place TEXT NOT NULL, first INTEGER NOT NULL)",
             "CREATE INDEX IF NOT EXISTS place ON sight(node, place, id)",
             "CREATE TABLE IF NOT EXISTS author(id INTEGER PRIMARY KEY AUTOINCREMENT, conf INTEGER "
             "NOT NULL, user TEXT NOT NULL, host TEXT NOT NULL, reason TEXT NOT NULL, at INTEGER "
             "NOT NULL)"});
    });
}

// The id of this text; inserts a row if there is none.
Expected<qint64> ConfHistoryFile::idOf(const RedactedConf &file)
{
    const QByteArray size = file.text.isEmpty() ? QByteArray::number(file.bytes) : QByteArray();
    const QByteArray sum
        = QCryptographicHash::hash(size + '\n' + file.text, QCryptographicHash::Sha256);
    return m_database
        .run(QStringLiteral("INSERT OR IGNORE INTO conf(sum, number, wellFormed, bytes, text) "
                            "VALUES(?, ?, ?, ?, ?)"),
             {sum, file.number ? QVariant(*file.number) : QVariant(), file.wellFormed, file.bytes,
              file.text.isEmpty() ? QVariant() : QVariant(qCompress(file.text))})
        .and_then([&] {
            return m_database.number(QStringLiteral("SELECT id FROM conf WHERE sum=?"), {sum});
        });
}

Expected<bool> ConfHistoryFile::recordObservation(const ConfObservation &sight)
{
    return m_database.transaction([&]() -> Expected<bool> {
        const Expected<qint64> conf = sight.file ? idOf(*sight.file) : 0; // 0 if there is no file
        const Expected<qint64> known = m_database.number(
            QStringLiteral(
                "SELECT conf FROM sight WHERE node=? AND place=? ORDER BY id DESC LIMIT 1"),
            {sight.node.text(), word(sight.place)});
        if (!conf || !known)
            return tl::unexpected((conf ? known : conf).error());
        if (*known == *conf)
            return false;
        return m_database
            .run(QStringLiteral("INSERT INTO sight(conf, node, place, first) VALUES(?, ?, ?, ?)"),
                 {*conf > 0 ? QVariant(*conf) : QVariant(), sight.node.text(), word(sight.place),
                  milliseconds(sight.at)})
            .and_then([this] { return prune(); })
            .map([] { return true; });
    });
}

Expected<void> ConfHistoryFile::recordAuthor(const RedactedConf &file, const ConfAuthor &author)
{
    return m_database.transaction([&] {
        return idOf(file).and_then([&](qint64 id) {
            QVariantList row{id};
            for (const QString &word : {author.user, author.host, author.reason})
                row << (word.isNull() ? QStringLiteral("") : word);
            return m_database.run(
                QStringLiteral(
                    "INSERT INTO author(conf, user, host, reason, at) VALUES(?, ?, ?, ?, ?)"),
                row << milliseconds(author.at));
        });
    });
}

// Deletes the oldest versions beyond the limits, and all rows that refer to them.
Expected<void> ConfHistoryFile::prune()
{
    const QString others
        = QStringLiteral("SELECT id FROM conf WHERE id NOT IN (%1) ORDER BY id LIMIT 1")
              .arg(current);
    for (;;) {
        const Expected<qint64> count
            = m_database.number(QStringLiteral("SELECT COUNT(*) FROM conf"));
        const Expected<qint64> bytes
            = m_database.number(QStringLiteral("SELECT SUM(LENGTH(text)) FROM conf"));
        const Expected<qint64> oldest = m_database.number(others);
        for (const Expected<qint64> *queryResult : {&count, &bytes, &oldest}) {
            if (!*queryResult)
                return tl::unexpected(queryResult->error());
        }
        if (*oldest == 0 || (*count <= m_limits.versions && *bytes <= m_limits.bytes))
            break;
        for (const char *sql : {"DELETE FROM sight WHERE conf=?", "DELETE FROM author WHERE conf=?",
                                "DELETE FROM conf WHERE id=?"}) {
            if (const auto done = m_database.run(QString::fromLatin1(sql), {*oldest}); !done)
                return done;
        }
    }
    return m_database.run(
        QStringLiteral("DELETE FROM sight WHERE id <= (SELECT MAX(id) FROM sight) - ? AND id NOT "
                       "IN (SELECT MAX(id) FROM sight GROUP BY node, place)"),
        {m_limits.maxObservations});
}

Expected<void> ConfHistoryFile::readPeriods(QHash<qint64, ConfVersion> &versions)
{
    QHash<std::pair<QString, QString>, QDateTime> later; // when another version replaced it
    const auto take = [&](const QSqlQuery &row) {
        const std::pair place{row.value(1).toString(), row.value(2).toString()};
        const std::optional<ConfPlace> known = confPlaceOf(place.second);
        const auto next = later.constFind(place);
        const auto version = versions.find(row.value(0).toLongLong());
        if (version != versions.end() && known) {
            ConfPeriod stay{NodeName(place.first), *known, timeFromColumn(row, 3), {}};
            if (next != later.constEnd())
                stay.until = *next;
            version->stays.prepend(stay);
        }
        later.insert(place, timeFromColumn(row, 3));
    };
    return m_database.read(
        QStringLiteral("SELECT conf, node, place, first FROM sight ORDER BY id DESC"), {}, take);
}

Expected<void> ConfHistoryFile::readAuthors(QHash<qint64, ConfVersion> &versions)
{
    const auto take = [&](const QSqlQuery &row) {
        const auto version = versions.find(row.value(0).toLongLong());
        if (version != versions.end())
            version->authors << ConfAuthor{row.value(1).toString(), row.value(2).toString(),
                                           row.value(3).toString(), timeFromColumn(row, 4)};
    };
    return m_database.read(
        QStringLiteral("SELECT conf, user, host, reason, at FROM author ORDER BY id"), {}, take);
}

Expected<ConfVersions> ConfHistoryFile::versions()
{
    QHash<qint64, ConfVersion> found;
    const auto take = [&](const QSqlQuery &row) {
        ConfVersion version;
        version.id = row.value(0).toLongLong();
        if (!row.value(1).isNull())
            version.number = row.value(1).toUInt();
        version.bytes = row.value(2).toLongLong();
        version.wellFormed = row.value(3).toBool();
        version.kept = row.value(4).toBool();
        found.insert(version.id, version);
    };
    return m_database
        .read(QStringLiteral("SELECT id, number, bytes, wellFormed, text IS NOT NULL FROM conf"),
              {}, take)
        .and_then([&] { return readPeriods(found); })
        .and_then([&] { return readAuthors(found); })
        .map([&] {
            ConfVersions seen = found.values();
            seen.removeIf([](const ConfVersion &version) { return version.stays.isEmpty(); });
            std::ranges::sort(seen, std::greater(), &ConfVersion::id);
            return seen;
        });
}

Expected<QByteArray> ConfHistoryFile::text(qint64 id)
{
    QByteArray text;
    const Expected<void> done
        = m_database.read(QStringLiteral("SELECT text FROM conf WHERE id=?"), {id},
                          [&](const QSqlQuery &row) { text = row.value(0).toByteArray(); });
    if (!done)
        return tl::unexpected(done.error());
    text = text.isEmpty() ? text : qUncompress(text);
    if (text.isEmpty())
        return failure(ErrorKind::Storage,
                       Message::tr("The content of this configuration version is not stored"));
    return text;
}
} // namespace Core

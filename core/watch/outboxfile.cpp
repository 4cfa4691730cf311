// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/outboxfile.h"

#include "core/incidents/incidentjson.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace Watch
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

QString serializeOutboxJson(const QJsonObject &object)
{
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

QJsonObject parseOutboxJson(const QVariant &text)
{
    return QJsonDocument::fromJson(text.toString().toUtf8()).object();
}

QString serializeQueuedAlert(const Alert &alert)
{
    QJsonObject stored = toJson(alert);
    stored.insert(u"recipients", QJsonArray::fromStringList(alert.recipients));
    stored.insert(u"audience", int(alert.audience));
    stored.insert(u"reachedSomeone", alert.reachedSomeone);
    return serializeOutboxJson(stored);
}

Alert parseQueuedAlert(const QVariant &text)
{
    const QJsonObject stored = parseOutboxJson(text);
    Alert alert = alertFromJson(stored);
    alert.recipients = stored[u"recipients"].toVariant().toStringList();
    alert.audience
        = AlertAudience(std::clamp(stored[u"audience"].toInt(), 0, int(AlertAudience::Reading)));
    alert.reachedSomeone = stored[u"reachedSomeone"].toBool() || !alert.recipients.isEmpty();
    return alert;
}
} // namespace

OutboxFile::OutboxFile(const QString &path)
    : m_database(path, QT_TRANSLATE_NOOP("Core", "Cannot store the alert queue: %1"))
{
}

Expected<void> OutboxFile::open()
{
    if (m_database.isOpen())
        return {};
    return m_database.openOrRecreate(u"QSQLITE_BUSY_TIMEOUT=200"_s, [this] {
        return m_database.ensureSchema(
            QT_TRANSLATE_NOOP("Core", "The alert queue was written by a newer release."),
            {"CREATE TABLE IF NOT EXISTS clusters (name TEXT PRIMARY KEY, since INTEGER)",
             "CREATE TABLE IF NOT EXISTS announcements (cluster TEXT, incident TEXT, "
             "store_id TEXT, record TEXT, PRIMARY KEY (cluster, incident))",
             "CREATE TABLE IF NOT EXISTS queue (position INTEGER PRIMARY KEY, target TEXT, "
             "alert_id TEXT, alert TEXT)"});
    });
}

Expected<OutboxContent> OutboxFile::load()
{
    OutboxContent content;
    if (const Expected<void> opened = open(); !opened) {
        // Opening a complete file writes nothing, so a full disk means that it has no rows yet.
        if (!Sqlite::isDiskFull(opened.error()) && QFileInfo(m_database.path()).size() > 0)
            return tl::unexpected(opened.error());
        return content;
    }
    const auto takeCluster = [&content](const QSqlQuery &row) {
        content.watchedSince.insert(
            row.value(0).toString(),
            QDateTime::fromMSecsSinceEpoch(row.value(1).toLongLong(), Qt::UTC));
    };
    const auto takeAnnouncement = [&content](const QSqlQuery &row) {
        const QString cluster = row.value(0).toString();
        if (const Expected<IncidentRecord> record = incidentFromJson(parseOutboxJson(row.value(2))))
            content.announcements[cluster]
                << Announcement{cluster, row.value(1).toString(), *record};
    };
    const auto takeAlert = [&content](const QSqlQuery &row) {
        content.queues[row.value(0).toString()] << parseQueuedAlert(row.value(1));
    };
    return m_database.read(u"SELECT name, since FROM clusters"_s, {}, takeCluster)
        .and_then([&] {
            return m_database.read(u"SELECT cluster, store_id, record FROM announcements"_s, {},
                                   takeAnnouncement);
        })
        .and_then([&] {
            return m_database.read(u"SELECT target, alert FROM queue ORDER BY position"_s, {},
                                   takeAlert);
        })
        .and_then([&] { return readStates(content); })
        .map([&] { return content; });
}

// A file of release 1.0 lacks this table, and must open on a full disk. So putState() creates it.
Expected<void> OutboxFile::readStates(OutboxContent &content)
{
    const Expected<qint64> tables
        = m_database.number(u"SELECT count(*) FROM sqlite_master WHERE name = 'states'"_s);
    if (!tables)
        return tl::unexpected(tables.error());
    if (*tables == 0)
        return {};
    return m_database.read(u"SELECT name, state FROM states"_s, {}, [&](const QSqlQuery &row) {
        content.states.insert(row.value(0).toString(), parseOutboxJson(row.value(1)));
    });
}

void OutboxFile::putCluster(const QString &name, const QDateTime &since)
{
    m_writes << Write{u"INSERT OR REPLACE INTO clusters VALUES (?, ?)"_s,
                      {name, since.toMSecsSinceEpoch()}};
}

void OutboxFile::putAnnouncement(const Announcement &announcement)
{
    m_writes << Write{u"INSERT OR REPLACE INTO announcements VALUES (?, ?, ?, ?)"_s,
                      {announcement.cluster, announcement.record.id, announcement.storeId,
                       serializeOutboxJson(incidentToJson(announcement.record))}};
}

void OutboxFile::removeAnnouncement(const Announcement &announcement)
{
    m_writes << Write{u"DELETE FROM announcements WHERE cluster = ? AND incident = ?"_s,
                      {announcement.cluster, announcement.record.id}};
}

void OutboxFile::appendAlert(const QString &target, const Alert &alert)
{
    m_writes << Write{u"INSERT INTO queue (target, alert_id, alert) VALUES (?, ?, ?)"_s,
                      {target, alert.id, serializeQueuedAlert(alert)}};
}

void OutboxFile::updateAlert(const QString &target, const Alert &alert)
{
    m_writes << Write{u"UPDATE queue SET alert = ? WHERE target = ? AND alert_id = ?"_s,
                      {serializeQueuedAlert(alert), target, alert.id}};
}

void OutboxFile::removeAlert(const QString &target, const QString &alertId)
{
    m_writes << Write{u"DELETE FROM queue WHERE target = ? AND alert_id = ?"_s, {target, alertId}};
}

void OutboxFile::putState(const QString &name, const QJsonObject &state)
{
    m_writes << Write{u"CREATE TABLE IF NOT EXISTS states (name TEXT PRIMARY KEY, state TEXT)"_s,
                      {}};
    m_writes << Write{u"INSERT OR REPLACE INTO states VALUES (?, ?)"_s,
                      {name, serializeOutboxJson(state)}};
}

void OutboxFile::putAll(const OutboxContent &content)
{
    for (const auto &[cluster, since] : content.watchedSince.asKeyValueRange())
        putCluster(cluster, since);
    for (const QList<Announcement> &announcements : content.announcements) {
        for (const Announcement &announcement : announcements)
            putAnnouncement(announcement);
    }
    for (const auto &[target, queue] : content.queues.asKeyValueRange()) {
        for (const Alert &alert : queue)
            appendAlert(target, alert);
    }
    for (const auto &[name, state] : content.states.asKeyValueRange())
        putState(name, state);
}

Expected<void> OutboxFile::write(const OutboxContent &content)
{
    if (m_isBehind) {
        if (const Expected<void> emptied = m_database.run(u"DELETE FROM queue"_s); !emptied)
            return emptied;
        m_writes.clear();
        putAll(content);
    }
    for (const Write &change : std::as_const(m_writes)) {
        if (const Expected<void> done = m_database.run(change.sql, change.values); !done)
            return done;
    }
    return {};
}

Expected<void> OutboxFile::commit(const OutboxContent &content)
{
    if (m_writes.isEmpty() && !m_isBehind)
        return {};
    const Expected<void> saved
        = open().and_then([&] { return m_database.transaction([&] { return write(content); }); });
    m_writes.clear();
    m_isBehind = !saved;
    return saved;
}
} // namespace Watch

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/outbox.h"

#include "core/incidents/incidentjson.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace Watch
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

constexpr std::chrono::seconds saveRetryInterval{2};

QString serializeOutboxJson(const QJsonObject &object)
{
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

QJsonObject parseOutboxJson(const QVariant &text)
{
    return QJsonDocument::fromJson(text.toString().toUtf8()).object();
}
} // namespace

Outbox::Outbox(const QString &file, QStringList targets)
    : m_database(file, QT_TRANSLATE_NOOP("Core", "Cannot store the alert queue: %1")),
      m_targets(std::move(targets))
{
    m_saveRetry.setInterval(saveRetryInterval);
    connect(&m_saveRetry, &QTimer::timeout, this, &Outbox::save);
}

Expected<void> Outbox::open()
{
    const Expected<void> opened = m_database.openOrRecreate(u"QSQLITE_BUSY_TIMEOUT=200"_s, [this] {
        return m_database.ensureSchema(
            QT_TRANSLATE_NOOP("Core", "The alert queue was written by a newer release."),
            {"CREATE TABLE IF NOT EXISTS clusters (name TEXT PRIMARY KEY, since INTEGER)",
             "CREATE TABLE IF NOT EXISTS announcements (cluster TEXT, incident TEXT, "
             "store_id TEXT, record TEXT, PRIMARY KEY (cluster, incident))",
             "CREATE TABLE IF NOT EXISTS queue (position INTEGER PRIMARY KEY, target TEXT, "
             "alert_id TEXT, alert TEXT)"});
    });
    if (!m_database.damagedFilePath().isEmpty())
        emit notice(Message::tr("The alert queue was damaged and was renamed to %1.",
                                {m_database.damagedFilePath()}));
    if (const Expected<void> loaded = opened.and_then([this] { return load(); }); !loaded)
        return loaded;
    for (auto queue = m_queues.cbegin(); queue != m_queues.cend(); ++queue) {
        if (!m_targets.contains(queue.key()))
            emit notice(Message::tr("Alerts are queued for target %1, which is not configured. "
                                    "They are sent when a target has that name again.",
                                    {queue.key()}));
    }
    return {};
}

Expected<void> Outbox::load()
{
    const auto takeCluster = [this](const QSqlQuery &row) {
        m_watchedSince.insert(row.value(0).toString(),
                              QDateTime::fromMSecsSinceEpoch(row.value(1).toLongLong(), Qt::UTC));
    };
    const auto takeAnnouncement = [this](const QSqlQuery &row) {
        const QString cluster = row.value(0).toString();
        if (const Expected<IncidentRecord> record = incidentFromJson(parseOutboxJson(row.value(2))))
            m_announcements[cluster] << Announcement{cluster, row.value(1).toString(), *record};
    };
    const auto takeAlert = [this](const QSqlQuery &row) {
        const QJsonObject stored = parseOutboxJson(row.value(1));
        Alert alert = alertFromJson(stored);
        alert.recipients = stored[u"recipients"].toVariant().toStringList();
        m_queues[row.value(0).toString()] << alert;
    };
    return m_database.read(u"SELECT name, since FROM clusters"_s, {}, takeCluster)
        .and_then([&] {
            return m_database.read(u"SELECT cluster, store_id, record FROM announcements"_s, {},
                                   takeAnnouncement);
        })
        .and_then([&] {
            return m_database.read(u"SELECT target, alert FROM queue ORDER BY position"_s, {},
                                   takeAlert);
        });
}

QDateTime Outbox::watchedSince(const QString &cluster, const QDateTime &now)
{
    if (!m_watchedSince.contains(cluster)) {
        m_watchedSince.insert(cluster, now);
        m_unsaved << Write{u"INSERT OR REPLACE INTO clusters VALUES (?, ?)"_s,
                           {cluster, now.toMSecsSinceEpoch()}};
        save();
    }
    return m_watchedSince.value(cluster);
}

QList<Announcement> Outbox::announcements(const QString &cluster) const
{
    return m_announcements.value(cluster);
}

void Outbox::announce(const Announcement &announcement, const std::optional<Alert> &alert)
{
    Announcement kept = announcement;
    kept.record.timeline.clear();
    kept.record.causeEvidence.clear();
    kept.record.notes.clear();
    QList<Announcement> &all = m_announcements[kept.cluster];
    all.removeIf(
        [&kept](const Announcement &candidate) { return candidate.record.id == kept.record.id; });
    all << kept;
    m_unsaved << Write{u"INSERT OR REPLACE INTO announcements VALUES (?, ?, ?, ?)"_s,
                       {kept.cluster, kept.record.id, kept.storeId,
                        serializeOutboxJson(incidentToJson(kept.record))}};
    if (alert)
        enqueue(*alert);
    else
        save();
}

void Outbox::setFilter(const QString &target, std::function<bool(const Alert &)> filter)
{
    m_filters[target] = std::move(filter);
}

void Outbox::enqueue(const Alert &alert)
{
    for (const QString &target : m_targets) {
        if (const auto filter = m_filters.value(target); filter && !filter(alert))
            continue;
        m_queues[target] << alert;
        m_unsaved << Write{u"INSERT INTO queue (target, alert_id, alert) VALUES (?, ?, ?)"_s,
                           {target, alert.id, serializeOutboxJson(toJson(alert))}};
    }
    save();
    emit queued();
}

void Outbox::forgetOldAnnouncements(const QDateTime &now)
{
    const auto isOld = [limit = now.addDays(-keptDays)](const Announcement &announcement) {
        return announcement.record.until.isValid() && announcement.record.until < limit;
    };
    for (QList<Announcement> &all : m_announcements) {
        for (const Announcement &announcement : std::as_const(all)) {
            if (isOld(announcement))
                m_unsaved << Write{
                    u"DELETE FROM announcements WHERE cluster = ? AND incident = ?"_s,
                    {announcement.cluster, announcement.record.id}};
        }
        all.removeIf(isOld);
    }
    save();
}

void Outbox::limitRecipients(const QString &target, const QString &alertId,
                             const QStringList &recipients)
{
    for (Alert &alert : m_queues[target]) {
        if (alert.id != alertId)
            continue;
        alert.recipients = recipients;
        QJsonObject stored = toJson(alert);
        stored.insert(u"recipients", QJsonArray::fromStringList(recipients));
        m_unsaved << Write{u"UPDATE queue SET alert = ? WHERE target = ? AND alert_id = ?"_s,
                           {serializeOutboxJson(stored), target, alertId}};
    }
    save();
}

void Outbox::remove(const QString &target, const QString &alertId)
{
    if (m_queues[target].removeIf(
            [&alertId](const Alert &queuedAlert) { return queuedAlert.id == alertId; })
        == 0)
        return;
    m_unsaved << Write{u"DELETE FROM queue WHERE target = ? AND alert_id = ?"_s, {target, alertId}};
    save();
}

void Outbox::save()
{
    if (m_unsaved.isEmpty())
        return;
    const Expected<void> saved = m_database.transaction([this]() -> Expected<void> {
        for (const Write &write : std::as_const(m_unsaved)) {
            if (const Expected<void> done = m_database.run(write.sql, write.values); !done)
                return done;
        }
        return {};
    });
    if (saved) {
        m_unsaved.clear();
        if (m_saveRetry.isActive())
            emit notice(Message::tr("The alert queue is stored again."));
        m_saveRetry.stop();
    } else if (!m_saveRetry.isActive()) {
        emit notice(saved.error().what);
        m_saveRetry.start();
    }
}
} // namespace Watch

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/sqlite.h"
#include "core/watch/alert.h"

namespace Watch
{
// The last state of an incident that was announced to the targets.
struct Announcement {
    QString cluster;
    // The id in the incident store. record.id keeps the id that was first announced.
    QString storeId;
    Core::IncidentRecord record;
};

struct OutboxContent {
    QHash<QString, QDateTime> watchedSince; // by cluster
    QHash<QString, QList<Announcement>> announcements; // by cluster
    QHash<QString, QList<Alert>> queues; // by target, oldest first
    QHash<QString, QJsonObject> states; // by name
};

// The SQLite file of the outbox. Release 1.0 can use the same file. Main thread.
class OutboxFile
{
public:
    explicit OutboxFile(const QString &path);

    // Needs no free space: a file that cannot be created yet counts as empty.
    Core::Expected<OutboxContent> load();
    QString damagedFilePath() const { return m_database.damagedFilePath(); }

    // These take effect together, at the next commit().
    void putCluster(const QString &name, const QDateTime &since);
    void putAnnouncement(const Announcement &announcement);
    void removeAnnouncement(const Announcement &announcement);
    void appendAlert(const QString &target, const Alert &alert);
    void updateAlert(const QString &target, const Alert &alert);
    void removeAlert(const QString &target, const QString &alertId);
    void putState(const QString &name, const QJsonObject &state);

    // After a failure, the next commit writes all of `content` instead of the changes, so that they
    // do not pile up in memory.
    Core::Expected<void> commit(const OutboxContent &content);

private:
    struct Write {
        QString sql;
        QVariantList values;
    };
    Core::Expected<void> open();
    Core::Expected<void> readStates(OutboxContent &content);
    void putAll(const OutboxContent &content);
    Core::Expected<void> write(const OutboxContent &content);

    Core::Sqlite m_database;
    QList<Write> m_writes;
    bool m_isBehind = false;
};
} // namespace Watch

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/outboxfile.h"

#include <QObject>
#include <QTimer>
#include <functional>

namespace Watch
{
// The announcements and the undelivered alerts, in one SQLite file, so that an alert is queued
// exactly when it is marked as announced. If a write fails, as on a full disk, the outbox continues
// in memory and repeats the write. Main thread.
class Outbox : public QObject
{
    Q_OBJECT
public:
    static constexpr int keptDays = 30; // how long the announcement of an ended incident is kept
    static constexpr qsizetype queueLimit = 1000; // alerts per target

    Outbox(const QString &file, QStringList targets);
    // A damaged file is set aside. A file of a newer release is an error, and stays unchanged.
    Core::Expected<void> open();
    bool isSaved() const { return m_storageProblem.isEmpty(); }
    const Core::Message &storageProblem() const { return m_storageProblem; }

    // When the cluster was first watched; `now` at the first call.
    QDateTime watchedSince(const QString &cluster, const QDateTime &now);
    QList<Announcement> announcements(const QString &cluster) const;
    // Replaces the announcement with the same record id, and queues the alert for every target.
    void announce(const Announcement &announcement, const std::optional<Alert> &alert);
    void forgetOldAnnouncements(const QDateTime &now);

    // Alerts that `filter` rejects are no longer queued for the target.
    void setFilter(const QString &target, std::function<bool(const Alert &)> filter);
    void enqueue(const Alert &alert);
    void enqueueFor(const QString &target, const QList<Alert> &alerts);
    QList<Alert> queue(const QString &target) const { return m_content.queues.value(target); }
    // Records that a target has accepted the alert. It is stored with the next change.
    void markReached(const Alert &alert);
    // The alerts that no target has accepted, oldest first, including those of removed targets.
    QList<Alert> unreachedAlerts() const;
    void limitRecipients(const QString &target, const QString &alertId,
                         const QStringList &recipients);
    void remove(const QString &target, const QString &alertId);

    // Small records that outlast a restart. Empty if never set.
    std::optional<QJsonObject> state(const QString &name) const;
    // Queues the alert, if any, in the same transaction.
    void setState(const QString &name, const QJsonObject &state,
                  const std::optional<Alert> &alert = {});

signals:
    void queued();
    void notice(const Core::Message &text);

private:
    void append(const QString &target, const Alert &alert);
    void enforceLimit(const QString &target, const QDateTime &now);
    void save();

    OutboxFile m_file;
    const QStringList m_targets;
    QHash<QString, std::function<bool(const Alert &)>> m_filters; // by target
    OutboxContent m_content;
    Core::Message m_storageProblem;
    QTimer m_saveRetry; // active while writes fail
};
} // namespace Watch

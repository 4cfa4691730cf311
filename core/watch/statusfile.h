// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/watch/alert.h"

#include <QJsonArray>
#include <QJsonObject>

namespace Watch
{
// The watcher status that consoles display: its connections, deliveries and queues. The format is
// in binomectl-watch(1). Main thread.
class StatusFile
{
public:
    explicit StatusFile(QString path); // keeps the deliveries of earlier runs
    std::optional<QStringList> savedTargetNames() const; // empty if there is no file

    // `error` is empty for a success.
    void recordAttempt(const QString &target, const Core::Message &error);
    void recordHeartbeat(const Core::Message &error);
    void recordDelivery(const QString &target, const Alert &alert);

    // Writes only if something has changed. The maps are by target and by cluster.
    Core::Expected<void> save(const QMap<QString, QList<Alert>> &queues,
                              const QMap<QString, QStringList> &unreachable);

private:
    const QString m_path;
    QJsonObject m_saved;
    QJsonObject m_targets;
    QJsonObject m_heartbeat;
    QJsonArray m_delivered; // the latest first
};
} // namespace Watch

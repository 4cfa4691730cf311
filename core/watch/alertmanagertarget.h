// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/transfer.h"

#include <QJsonArray>

namespace Watch
{
class AlertmanagerTarget final : public Target
{
public:
    explicit AlertmanagerTarget(Server server); // `server` has Alertmanager's base URL
    SendResult send(const Alert &alert, const SendLimits &limits) const override;
    QStringList destination() const override { return {m_server.url}; }
    bool needsRefresh() const override { return true; }
    // Alertmanager's default group_wait is 30 seconds.
    std::chrono::milliseconds notificationDelay() const override
    {
        return std::chrono::seconds(40);
    }

private:
    Server m_server;
};

// The body of POST /api/v2/alerts.
QJsonArray alertmanagerAlerts(const Alert &alert, const QDateTime &now);
} // namespace Watch

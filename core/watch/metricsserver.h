// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QPointer>
#include <QTcpServer>

#include <functional>

namespace Watch
{
// Serves GET /metrics, one request per connection. Main thread.
class MetricsServer : public QObject
{
    Q_OBJECT
public:
    explicit MetricsServer(std::function<QByteArray()> metrics);
    Core::Expected<void> listen(const QHostAddress &address, quint16 port);
    quint16 port() const { return m_server.serverPort(); }
    QString url() const;

private:
    void accept();
    void read(QTcpSocket &socket);

    const std::function<QByteArray()> m_metrics;
    QList<QPointer<QTcpSocket>> m_clients; // oldest first
    QTcpServer m_server;
};
} // namespace Watch

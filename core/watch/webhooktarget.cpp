// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/webhooktarget.h"

#include <QJsonDocument>

namespace Watch
{
WebhookTarget::WebhookTarget(Server server, std::optional<BodyTemplate> body, QString topic)
    : m_server(std::move(server)), m_body(std::move(body)), m_topic(std::move(topic))
{
}

SendResult WebhookTarget::send(const Alert &alert, const SendLimits &limits) const
{
    const QJsonDocument body(m_body ? m_body->render(alert, m_topic) : toJson(alert));
    Server server = m_server;
    server.otherSecrets << m_topic;
    return httpPostJson(server, body.toJson(QJsonDocument::Compact), limits);
}
} // namespace Watch

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/bodytemplate.h"
#include "core/watch/transfer.h"

namespace Watch
{
class WebhookTarget final : public Target
{
public:
    // Without a template, the body is toJson(Alert).
    WebhookTarget(Server server, std::optional<BodyTemplate> body, QString topic);
    SendResult send(const Alert &alert, const SendLimits &limits) const override;
    QStringList destination() const override { return {m_server.url, m_topic}; }

private:
    const Server m_server;
    const std::optional<BodyTemplate> m_body;
    const QString m_topic;
};
} // namespace Watch

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/oauthclient.h"
#include "core/watch/smtp.h"

namespace Watch
{
class MailTarget final : public Target
{
public:
    MailTarget(Server server, MailSecurity security, Envelope envelope,
               const std::optional<OAuthConfig> &oauth = {});
    SendResult send(const Alert &alert, const SendLimits &limits) const override;
    QStringList destination() const override { return m_envelope.to; }

private:
    const Server m_server;
    const MailSecurity m_security;
    const Envelope m_envelope;
    const std::unique_ptr<OAuthClient> m_oauth; // null without OAuth
};

bool isMailAddress(const QString &text); // a plain "name@domain"
QByteArray composeAlertMail(const Alert &alert, const Envelope &envelope); // RFC 5322, 7 bits
} // namespace Watch

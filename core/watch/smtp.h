// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/transfer.h"

namespace Watch
{
enum class MailSecurity : quint8 { StartTls, Tls, None };

struct Envelope {
    QString from;
    QStringList to;
    QString heloName = {}; // defaults to this machine's fully qualified name
};

// Succeeds only if the server accepts the mail for every recipient. The error quotes the server's
// replies. With a token, the login is XOAUTH2. Blocks; any thread.
SendResult smtpSend(Server server, MailSecurity security, const Envelope &envelope,
                    const QByteArray &mail, const SendLimits &limits);
} // namespace Watch

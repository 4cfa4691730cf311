// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/mailtarget.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace Watch
{
namespace
{
// RFC 2047. Always encoded, so that no text can end the header or pass for an encoded word.
QByteArray encodedHeader(const QString &text)
{
    constexpr qsizetype bytesPerWord = 39; // keeps each line within 76 characters
    const QByteArray utf8 = text.toUtf8();
    QByteArrayList words;
    for (qsizetype start = 0; start < utf8.size();) {
        qsizetype end = std::min(start + bytesPerWord, utf8.size());
        while (end < utf8.size() && (quint8(utf8[end]) & 0xC0) == 0x80)
            --end; // a word holds whole characters
        words << "=?UTF-8?B?" + utf8.mid(start, end - start).toBase64() + "?=";
        start = end;
    }
    return words.join("\r\n ");
}

QByteArray encodedBody(QString text)
{
    constexpr qsizetype lineLength = 76;
    const QByteArray encoded
        = text.append(u'\n').replace(u'\n', QStringLiteral("\r\n")).toUtf8().toBase64();
    QByteArray body;
    for (qsizetype start = 0; start < encoded.size(); start += lineLength)
        body += encoded.mid(start, lineLength) + "\r\n";
    return body;
}

QByteArray mailThreadId(const Alert &alert)
{
    const QByteArray key = (alert.cluster + u'\n' + alert.incident).toUtf8();
    return QCryptographicHash::hash(key, QCryptographicHash::Sha256).toHex().left(32);
}
} // namespace

MailTarget::MailTarget(Server server, MailSecurity security, Envelope envelope,
                       const std::optional<OAuthConfig> &oauth)
    : m_server(std::move(server)), m_security(security), m_envelope(std::move(envelope)),
      m_oauth(oauth ? std::make_unique<OAuthClient>(*oauth) : nullptr)
{
}

SendResult MailTarget::send(const Alert &alert, const SendLimits &limits) const
{
    Envelope envelope = m_envelope;
    envelope.to.removeDuplicates();
    if (!alert.recipients.isEmpty())
        envelope.to.removeIf(
            [&alert](const QString &item) { return !alert.recipients.contains(item); });
    if (envelope.to.isEmpty()) // the remaining recipients are no longer configured
        return {};
    Server server = m_server;
    if (m_oauth) {
        const auto token = m_oauth->token(limits);
        if (!token)
            return tl::unexpected(token.error());
        server.token = *token;
    }
    SendResult sent
        = smtpSend(server, m_security, envelope, composeAlertMail(alert, m_envelope), limits);
    if (m_oauth && !sent && sent.error().kind == Core::ErrorKind::AuthRefused)
        m_oauth->forgetToken();
    return sent;
}

bool isMailAddress(const QString &text)
{
    static const QRegularExpression address(QRegularExpression::anchoredPattern(
        QStringLiteral("[A-Za-z0-9.!#$%&'*+/=?^_`{|}~-]{1,64}@[A-Za-z0-9.-]{1,255}")));
    return address.match(text).hasMatch();
}

QByteArray composeAlertMail(const Alert &alert, const Envelope &envelope)
{
    const QByteArray domain = envelope.from.section(u'@', 1).toLatin1();
    QByteArrayList headers{"Date: " + alert.at.toLocalTime().toString(Qt::RFC2822Date).toLatin1(),
                           "From: " + encodedHeader(QStringLiteral("Binôme")) + " <"
                               + envelope.from.toLatin1() + '>',
                           "To: " + envelope.to.join(QStringLiteral(",\r\n ")).toLatin1(),
                           "Subject: " + encodedHeader(alert.title),
                           "Message-ID: <" + alert.id.toLatin1() + '@' + domain + '>',
                           "Auto-Submitted: auto-generated",
                           "MIME-Version: 1.0",
                           "Content-Type: text/plain; charset=UTF-8",
                           "Content-Transfer-Encoding: base64"};
    if (!alert.incident.isEmpty())
        headers << "References: <" + mailThreadId(alert) + '@' + domain + '>';
    return headers.join("\r\n") + "\r\n\r\n" + encodedBody(alert.message);
}
} // namespace Watch

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/smtp.h"

#include "core/watch/curlrequest.h"
#include "core/watch/serverreply.h"

#include <QBuffer>
#include <QHostInfo>
#include <QUrl>

#include <netdb.h>

namespace Watch
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// Equivalent to `hostname --fqdn`. By default, libcurl greets with the short name, which many
// servers refuse.
QString fullHostName()
{
    QString name = QHostInfo::localHostName();
    addrinfo hints{};
    hints.ai_flags = AI_CANONNAME;
    addrinfo *found = nullptr;
    if (name.contains(u'.') || ::getaddrinfo(qPrintable(name), nullptr, &hints, &found) != 0)
        return name;
    if (const QString canonical = QString::fromUtf8(found->ai_canonname); canonical.contains(u'.'))
        name = canonical;
    ::freeaddrinfo(found);
    return name;
}

size_t readMail(char *into, size_t size, size_t count, void *buffer)
{
    return size_t(static_cast<QBuffer *>(buffer)->read(into, qint64(size) * qint64(count)));
}

// The server's negative replies, which libcurl reports only in its trace.
class SmtpRefusals
{
public:
    explicit SmtpRefusals(Server server) : m_server(std::move(server)) { }

    static int trace(CURL *, curl_infotype type, char *data, size_t size, void *self)
    {
        auto &refusals = *static_cast<SmtpRefusals *>(self);
        if (type == CURLINFO_HEADER_OUT)
            refusals.recordSmtpCommand(QByteArray(data, qsizetype(size)).trimmed());
        else if (type == CURLINFO_HEADER_IN)
            refusals.recordSmtpReply(QByteArray(data, qsizetype(size)).trimmed());
        return 0;
    }

    const QString &mailLevelRefusals() const { return m_ofMail; }
    const QMap<QString, QString> &refusalsByRecipient() const { return m_byRecipient; }

private:
    void recordSmtpCommand(const QByteArray &command)
    {
        const QByteArray prefix = "RCPT TO:<";
        m_recipient.clear();
        if (command.startsWith(prefix))
            m_recipient = QString::fromUtf8(command.mid(prefix.size()).chopped(1));
        m_hasQuit = command == "QUIT";
        if (!m_hasQuit)
            m_ofMail.clear(); // a refused EHLO is followed by HELO
    }

    void recordSmtpReply(const QByteArray &line)
    {
        constexpr qsizetype longestReply = 300;
        if (m_hasQuit || !(line.startsWith('4') || line.startsWith('5')))
            return;
        QString &reply = m_recipient.isEmpty() ? m_ofMail : m_byRecipient[m_recipient];
        reply
            = QString(reply + u' ' + replyExcerpt(line, m_server)).simplified().left(longestReply);
    }

    const Server m_server;
    QString m_recipient; // the recipient of the last command
    bool m_hasQuit = false;
    QString m_ofMail;
    QMap<QString, QString> m_byRecipient;
};

SendError refusedMailError(ErrorKind kind, const QString &reply)
{
    SendError error(Error{.kind = ErrorKind::Refused,
                          .what = Message::tr("the server replied: %1", {reply}),
                          .detail = reply.left(3)});
    if (kind != ErrorKind::AuthRefused)
        return error;
    // A 4xx reply does not blame the password, but fail2ban counts it as a failed login.
    if (reply.startsWith(u'4'))
        error.retryAfter = std::chrono::minutes(3);
    else
        error.kind = kind;
    return error;
}

SendError refusedRecipientsError(const QMap<QString, QString> &replies, bool othersAccepted)
{
    QStringList texts;
    QStringList deferred;
    for (auto reply = replies.cbegin(); reply != replies.cend(); ++reply) {
        texts << u"%1 (%2)"_s.arg(reply.key(), reply.value());
        if (reply->startsWith(u'4'))
            deferred << reply.key();
    }
    SendError error(Error{ErrorKind::Refused,
                          Message::tr("the server refused the mail for %1", {texts.join(u", "_s)}),
                          {}});
    if (othersAccepted)
        error.remainingRecipients = deferred;
    return error;
}
} // namespace

SendResult smtpSend(Server server, MailSecurity security, const Envelope &envelope,
                    const QByteArray &mail, const SendLimits &limits)
{
    SmtpRefusals refusals(server);
    const QString helo = envelope.heloName.isEmpty() ? fullHostName() : envelope.heloName;
    server.url += u'/' + QString::fromLatin1(QUrl::toPercentEncoding(helo));
    QBuffer buffer;
    buffer.setData(mail);
    buffer.open(QIODevice::ReadOnly);
    CurlRequest request(server, limits);
    request.set(CURLOPT_USE_SSL,
                long(security == MailSecurity::None ? CURLUSESSL_NONE : CURLUSESSL_ALL));
    if (!server.token.isEmpty()) {
        request.setText(CURLOPT_XOAUTH2_BEARER, server.token);
        request.set(CURLOPT_LOGIN_OPTIONS, "AUTH=XOAUTH2");
    }
    request.setText(CURLOPT_MAIL_FROM, envelope.from);
    request.setList(CURLOPT_MAIL_RCPT, envelope.to);
    // One deleted mailbox must not keep the alert from the other recipients.
    request.set(CURLOPT_MAIL_RCPT_ALLLOWFAILS, 1L);
    request.set(CURLOPT_UPLOAD, 1L);
    request.set(CURLOPT_READFUNCTION, &readMail);
    request.set(CURLOPT_READDATA, &buffer);
    request.set(CURLOPT_DEBUGFUNCTION, &SmtpRefusals::trace);
    request.set(CURLOPT_DEBUGDATA, &refusals);
    request.set(CURLOPT_VERBOSE, 1L);
    SendResult result = request.perform();
    if (!result && !refusals.mailLevelRefusals().isEmpty())
        return tl::unexpected(refusedMailError(result.error().kind, refusals.mailLevelRefusals()));
    const qsizetype refused = refusals.refusalsByRecipient().size();
    if (result ? refused > 0 : refused == envelope.to.size())
        return tl::unexpected(
            refusedRecipientsError(refusals.refusalsByRecipient(), result.has_value()));
    return result;
}
} // namespace Watch

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/transfer.h"

#include <QBuffer>

#include <curl/curl.h>

namespace Watch
{
namespace
{
using namespace Core;

// One request. libcurl copies every string option except the body of a POST.
class CurlRequest
{
public:
    CurlRequest(const Server &server, const SendLimits &limits) : m_limits(limits)
    {
        [[maybe_unused]] static const CURLcode initialized = curl_global_init(CURL_GLOBAL_DEFAULT);
        m_handle = curl_easy_init();
        setText(CURLOPT_URL, server.url);
        setText(CURLOPT_USERNAME, server.user);
        setText(CURLOPT_PASSWORD, server.password);
        setText(CURLOPT_CAINFO, server.caFile);
        set(CURLOPT_USERAGENT, "Binome");
        set(CURLOPT_NOSIGNAL, 1L);
        set(CURLOPT_TIMEOUT, long(limits.timeout.count()));
        set(CURLOPT_NOPROGRESS, 0L);
        set(CURLOPT_XFERINFOFUNCTION, &abortIfCancelled);
        set(CURLOPT_XFERINFODATA, this);
        set(CURLOPT_WRITEFUNCTION, &discardReply);
    }
    ~CurlRequest()
    {
        curl_easy_cleanup(m_handle);
        curl_slist_free_all(m_list);
    }
    Q_DISABLE_COPY_MOVE(CurlRequest)

    template <typename T> void set(CURLoption option, T value)
    {
        curl_easy_setopt(m_handle, option, value);
    }
    void setText(CURLoption option, const QString &text)
    {
        if (!text.isEmpty())
            set(option, text.toUtf8().constData());
    }
    void setList(CURLoption option, const QStringList &items)
    {
        for (const QString &item : items)
            m_list = curl_slist_append(m_list, item.toUtf8().constData());
        set(option, m_list);
    }

    // The detailed messages of libcurl can contain the URL, so only the general ones are used.
    Expected<void> perform()
    {
        const CURLcode result = curl_easy_perform(m_handle);
        if (result == CURLE_OK)
            return {};
        if (result == CURLE_OPERATION_TIMEDOUT)
            return failure(
                ErrorKind::Timeout,
                Message::tr("no reply within %1", {std::chrono::milliseconds(m_limits.timeout)}));
        const QString reason = QString::fromUtf8(curl_easy_strerror(result));
        if (status() >= 400)
            return failure(
                ErrorKind::Refused,
                Message::tr("the server replied with status %1 (%2)", {status(), reason}));
        return failure(ErrorKind::Unreachable, Message::tr("the connection failed (%1)", {reason}));
    }
    qint64 status() const
    {
        long code = 0;
        curl_easy_getinfo(m_handle, CURLINFO_RESPONSE_CODE, &code);
        return code;
    }

private:
    static int abortIfCancelled(void *request, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
    {
        return static_cast<CurlRequest *>(request)->m_limits.cancelled ? 1 : 0;
    }
    static size_t discardReply(char *, size_t size, size_t count, void *) { return size * count; }

    const SendLimits &m_limits;
    CURL *m_handle = nullptr;
    curl_slist *m_list = nullptr;
};

Expected<void> performHttp(CurlRequest &request, const Server &server, QStringList headers)
{
    if (!server.token.isEmpty())
        headers << QStringLiteral("Authorization: Bearer ") + server.token;
    request.setList(CURLOPT_HTTPHEADER, headers);
    if (const Expected<void> done = request.perform(); !done)
        return done;
    if (request.status() / 100 == 2)
        return {};
    return failure(ErrorKind::Refused,
                   Message::tr("the server replied with status %1", {request.status()}));
}

size_t readMail(char *into, size_t size, size_t count, void *buffer)
{
    return size_t(static_cast<QBuffer *>(buffer)->read(into, qint64(size) * qint64(count)));
}
} // namespace

Expected<void> httpGet(const Server &server, const SendLimits &limits)
{
    CurlRequest request(server, limits);
    return performHttp(request, server, {});
}

Expected<void> httpPostJson(const Server &server, const QByteArray &json, const SendLimits &limits)
{
    CurlRequest request(server, limits);
    request.set(CURLOPT_POSTFIELDSIZE, long(json.size()));
    request.set(CURLOPT_POSTFIELDS, json.constData());
    return performHttp(request, server, {QStringLiteral("Content-Type: application/json")});
}

Expected<void> smtpSend(const Server &server, MailSecurity security, const Envelope &envelope,
                        const QByteArray &mail, const SendLimits &limits)
{
    QBuffer buffer;
    buffer.setData(mail);
    buffer.open(QIODevice::ReadOnly);
    CurlRequest request(server, limits);
    request.set(CURLOPT_USE_SSL,
                long(security == MailSecurity::None ? CURLUSESSL_NONE : CURLUSESSL_ALL));
    request.setText(CURLOPT_MAIL_FROM, envelope.from);
    request.setList(CURLOPT_MAIL_RCPT, envelope.to);
    // One deleted mailbox must not keep the alert from the other recipients.
    request.set(CURLOPT_MAIL_RCPT_ALLLOWFAILS, 1L);
    request.set(CURLOPT_UPLOAD, 1L);
    request.set(CURLOPT_READFUNCTION, &readMail);
    request.set(CURLOPT_READDATA, &buffer);
    return request.perform();
}
} // namespace Watch

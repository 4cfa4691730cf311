// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/curlrequest.h"

namespace Watch
{
using namespace Core;

namespace
{
size_t keepStartOfReply(char *data, size_t size, size_t count, void *into)
{
    constexpr qsizetype keptBytes = 64 * 1024;
    auto &reply = *static_cast<QByteArray *>(into);
    reply.append(data, std::min(qsizetype(size) * qsizetype(count), keptBytes - reply.size()));
    return size * count;
}
} // namespace

CurlRequest::CurlRequest(const Server &server, const SendLimits &limits) : m_limits(limits)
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
    set(CURLOPT_WRITEFUNCTION, &keepStartOfReply);
    set(CURLOPT_WRITEDATA, &m_reply);
}

CurlRequest::~CurlRequest()
{
    curl_easy_cleanup(m_handle);
    curl_slist_free_all(m_list);
}

void CurlRequest::setText(CURLoption option, const QString &text)
{
    if (!text.isEmpty())
        set(option, text.toUtf8().constData());
}

void CurlRequest::setList(CURLoption option, const QStringList &items)
{
    for (const QString &item : items)
        m_list = curl_slist_append(m_list, item.toUtf8().constData());
    set(option, m_list);
}

// The detailed messages of libcurl can contain the URL, so only the general ones are used.
SendResult CurlRequest::perform()
{
    const CURLcode result = curl_easy_perform(m_handle);
    if (result == CURLE_OK)
        return {};
    if (result == CURLE_OPERATION_TIMEDOUT)
        return failure(
            ErrorKind::Timeout,
            Message::tr("no reply within %1", {std::chrono::milliseconds(m_limits.timeout)}));
    if (result == CURLE_LOGIN_DENIED)
        return failure(ErrorKind::AuthRefused,
                       Message::tr("the server refused the login or its method"));
    long proxyStatus = 0;
    curl_easy_getinfo(m_handle, CURLINFO_HTTP_CONNECTCODE, &proxyStatus);
    if (proxyStatus >= 400)
        return failure(proxyStatus == 407 ? ErrorKind::AuthRefused : ErrorKind::Refused,
                       Message::tr("the proxy replied with status %1", {qint64(proxyStatus)}));
    const QString reason = QString::fromUtf8(curl_easy_strerror(result));
    if (status() >= 400)
        return failure(ErrorKind::Refused,
                       Message::tr("the server replied with status %1 (%2)", {status(), reason}));
    return failure(ErrorKind::Unreachable, Message::tr("the connection failed (%1)", {reason}));
}

qint64 CurlRequest::status() const
{
    long code = 0;
    curl_easy_getinfo(m_handle, CURLINFO_RESPONSE_CODE, &code);
    return code;
}

std::chrono::seconds CurlRequest::retryAfter() const
{
    curl_off_t seconds = 0;
    curl_easy_getinfo(m_handle, CURLINFO_RETRY_AFTER, &seconds);
    return std::chrono::seconds(seconds);
}

int CurlRequest::abortIfCancelled(void *request, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
{
    return static_cast<CurlRequest *>(request)->m_limits.cancelled ? 1 : 0;
}
} // namespace Watch

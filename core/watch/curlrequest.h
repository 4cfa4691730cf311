// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/transfer.h"

#include <curl/curl.h>

namespace Watch
{
// One blocking request. libcurl copies every string option except the body of a POST.
class CurlRequest
{
public:
    CurlRequest(const Server &server, const SendLimits &limits);
    ~CurlRequest();
    Q_DISABLE_COPY_MOVE(CurlRequest)

    template <typename T> void set(CURLoption option, T value)
    {
        curl_easy_setopt(m_handle, option, value);
    }
    void setText(CURLoption option, const QString &text); // ignores an empty text
    void setList(CURLoption option, const QStringList &items); // call at most once per request

    SendResult perform();
    qint64 status() const;
    const QByteArray &reply() const { return m_reply; } // the first 64 KiB of an HTTP body
    std::chrono::seconds retryAfter() const; // 0 if the reply has no Retry-After header

private:
    static int abortIfCancelled(void *request, curl_off_t, curl_off_t, curl_off_t, curl_off_t);

    const SendLimits &m_limits;
    QByteArray m_reply;
    CURL *m_handle = nullptr;
    curl_slist *m_list = nullptr;
};
} // namespace Watch

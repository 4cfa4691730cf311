// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/backgroundsender.h"

namespace Watch
{
BackgroundSender::BackgroundSender(std::chrono::seconds timeout) : m_timeout(timeout)
{
    m_thread.setMaxThreadCount(1);
}

BackgroundSender::~BackgroundSender()
{
    stop();
}

QFuture<SendResult> BackgroundSender::start(Request request)
{
    return QtFuture::makeReadyFuture().then(&m_thread, [this, request = std::move(request)] {
        return request({m_timeout, m_cancelled});
    });
}

void BackgroundSender::stop()
{
    constexpr int graceMs = 1000;
    m_thread.waitForDone(graceMs);
    m_cancelled = true;
    m_thread.waitForDone();
}
} // namespace Watch

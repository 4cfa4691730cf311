// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/heartbeat.h"

#include "core/base/whendone.h"

namespace Watch
{
using namespace Core;

Heartbeat::Heartbeat(HeartbeatConfig config, std::function<bool()> isHealthy)
    : m_config(std::move(config)), m_isHealthy(std::move(isHealthy))
{
    connect(&m_timer, &QTimer::timeout, this, &Heartbeat::sendHeartbeatRequest);
    m_timer.start(m_config.interval);
    QTimer::singleShot(0, this, &Heartbeat::sendHeartbeatRequest);
}

void Heartbeat::sendHeartbeatRequest()
{
    if (m_sending || !m_pause.hasExpired())
        return;
    if (!m_isHealthy())
        return report(failure(ErrorKind::Refused,
                              Message::tr("it is suspended while an alert has reached nobody")));
    m_sending = true;
    const auto request
        = [server = m_config.server](const SendLimits &limits) { return httpGet(server, limits); };
    whenDone(m_sender.start(request), this, [this](const SendResult &result) {
        m_sending = false;
        m_pause = QDeadlineTimer(m_loginBackoff.pauseAfter(result));
        report(result);
    });
}

void Heartbeat::report(const SendResult &result)
{
    emit attempted(result ? Message() : result.error().what);
    if (result) {
        if (std::exchange(m_problem, std::nullopt))
            emit notice(Message::tr("The heartbeat is sent again."));
    } else if (!result.error().repeats(std::exchange(m_problem, result.error()))) {
        emit notice(
            Message::tr("The heartbeat is not sent: %1.", {MessageList{result.error().what}}));
    }
}
} // namespace Watch

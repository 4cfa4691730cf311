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
    if (m_sending)
        return;
    if (!m_isHealthy())
        return report(Message::tr("it is suspended while no target accepts alerts"));
    m_sending = true;
    const auto request
        = [server = m_config.server](const SendLimits &limits) { return httpGet(server, limits); };
    whenDone(m_sender.start(request), this, [this](const SendResult &result) {
        m_sending = false;
        report(result ? Message() : result.error().what);
    });
}

void Heartbeat::report(const Message &problem)
{
    emit attempted(problem);
    if (std::exchange(m_problem, problem) == problem)
        return;
    emit notice(problem.isEmpty()
                    ? Message::tr("The heartbeat is sent again.")
                    : Message::tr("The heartbeat is not sent: %1.", {MessageList{problem}}));
}
} // namespace Watch

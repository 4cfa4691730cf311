// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/backgroundsender.h"
#include "core/watch/loginbackoff.h"
#include "core/watch/watchconfig.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace Watch
{
// Requests a URL at an interval, so that another system notices when the watcher stops. Main
// thread.
class Heartbeat : public QObject
{
    Q_OBJECT
public:
    static constexpr std::chrono::seconds timeout{15};

    // No request is made while `isHealthy` returns false.
    Heartbeat(HeartbeatConfig config, std::function<bool()> isHealthy);

signals:
    void notice(const Core::Message &text);
    void attempted(const Core::Message &error); // empty if it succeeded

private:
    void sendHeartbeatRequest();
    void report(const SendResult &result);

    const HeartbeatConfig m_config;
    const std::function<bool()> m_isHealthy;
    std::optional<SendError> m_problem;
    LoginBackoff m_loginBackoff;
    QDeadlineTimer m_pause;
    bool m_sending = false;
    QTimer m_timer;
    BackgroundSender m_sender{timeout};
};
} // namespace Watch

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/target.h"

#include <QFuture>
#include <QThreadPool>

namespace Watch
{
// Runs blocking requests in a dedicated thread, so that a hung server does not delay the others.
class BackgroundSender
{
public:
    using Request = std::function<SendResult(const SendLimits &)>;

    explicit BackgroundSender(std::chrono::seconds timeout);
    ~BackgroundSender();

    QFuture<SendResult> start(Request request);
    void stop(); // gives a running request a moment to finish, then cancels it

private:
    const std::chrono::seconds m_timeout;
    std::atomic_bool m_cancelled = false;
    QThreadPool m_thread;
};
} // namespace Watch

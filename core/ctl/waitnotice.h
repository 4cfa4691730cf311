// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

#include <QElapsedTimer>
#include <QTimer>

#include <chrono>
#include <functional>

namespace Ctl
{
// Shows at regular intervals that a silent task is still running. Main thread; needs its event
// loop.
class WaitNotice
{
public:
    using Printer = std::function<void(const QString &line)>;
    WaitNotice(); // prints to stderr
    WaitNotice(std::chrono::milliseconds interval, const Printer &print);

    void begin(const Core::Message &task);
    void postpone(); // the task has printed its own progress
    void end();

private:
    Core::Message m_task;
    QElapsedTimer m_clock;
    QTimer m_timer;
};
} // namespace Ctl

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/waitnotice.h"

#include "core/base/terminal.h"
#include "core/ctl/console.h"

namespace Ctl
{
using namespace Core;

namespace
{
constexpr std::chrono::seconds waitNoticeInterval{15};

void printWaitNotice(const QString &line)
{
    writeToTerminal(stderr, printable(QStringLiteral("   ") + line + u'\n'));
}
} // namespace

WaitNotice::WaitNotice() : WaitNotice(waitNoticeInterval, printWaitNotice)
{
}

WaitNotice::WaitNotice(std::chrono::milliseconds interval, const Printer &print)
{
    m_timer.setInterval(interval);
    m_timer.callOnTimeout([this, print] {
        const auto elapsed = std::chrono::round<std::chrono::seconds>(
            std::chrono::milliseconds(m_clock.elapsed()));
        print(rendered(Message::tr("Still working after %1: %2", {elapsed, MessageList{m_task}})));
    });
}

void WaitNotice::begin(const Message &task)
{
    m_task = task;
    m_clock.start();
    m_timer.start();
}

void WaitNotice::postpone()
{
    if (m_timer.isActive())
        m_timer.start();
}

void WaitNotice::end()
{
    m_timer.stop();
}
} // namespace Ctl

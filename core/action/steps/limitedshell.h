// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/forwardingshell.h"
#include "core/action/steps/steps.h"

namespace Core
{
// Gives part of a step a shorter time limit: sleepFor() fails once the limit has passed.
class LimitedShell : public ForwardingShell
{
public:
    LimitedShell(Shell &shell, std::chrono::milliseconds limit)
        : ForwardingShell(shell), m_limit(limit), m_start(shell.clock().elapsed())
    {
    }

    bool sleepFor(std::chrono::milliseconds time) override
    {
        m_slept += time;
        return m_slept <= m_limit && clock().elapsed() - m_start <= m_limit
            && inner().sleepFor(time);
    }

private:
    const std::chrono::milliseconds m_limit;
    const std::chrono::milliseconds m_start;
    std::chrono::milliseconds m_slept{0};
};

inline Expected<void> awaitWithin(Shell &shell, std::chrono::milliseconds limit,
                                  const Condition &condition)
{
    LimitedShell limited(shell, limit);
    return awaitCondition(limited, condition);
}
} // namespace Core

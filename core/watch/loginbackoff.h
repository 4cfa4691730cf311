// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/target.h"

#include <algorithm>

namespace Watch
{
// Spaces out refused logins by 15 minutes, 30 minutes, then an hour. Usual lockout policies and
// fail2ban count the failures of the last 10 to 30 minutes.
class LoginBackoff
{
public:
    // Records an attempt. Returns 0 unless its login was refused.
    std::chrono::minutes pauseAfter(const SendResult &result)
    {
        using namespace std::chrono_literals;
        if (result || result.error().remainingRecipients)
            m_pause = 0min;
        if (result || result.error().kind != Core::ErrorKind::AuthRefused)
            return 0min;
        m_pause = std::clamp(2 * m_pause, 15min, 60min);
        return m_pause;
    }

private:
    std::chrono::minutes m_pause{0};
};
} // namespace Watch

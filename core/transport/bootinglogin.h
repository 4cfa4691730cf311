// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDeadlineTimer>

#include <chrono>
#include <optional>

namespace Core
{
// Decides when a refused login is tried again. Proxmox VE keeps root's keys in /etc/pve, so a node
// that boots refuses them until that is mounted. A refused password is never repeated.
class BootingLogin
{
public:
    BootingLogin(std::chrono::milliseconds bootTime, bool hasNamedKey)
        : m_bootTime(bootTime), m_expectsKey(hasNamedKey)
    {
    }

    // Returns whether this attempt offers only keys, so that it prompts for no password.
    bool beginAttempt();
    void notePasswordSent() { m_hasSentPassword = true; }
    void noteUnreachable();
    void noteLoggedIn();
    bool retriesRefusedKey();

private:
    std::chrono::milliseconds m_bootTime;
    bool m_expectsKey;
    bool m_usesPassword = false; // the last login did
    bool m_mayBeBooting = false;
    bool m_hasSentPassword = false; // in this attempt
    std::optional<QDeadlineTimer> m_bootEnds; // counted from the first refusal
};
} // namespace Core

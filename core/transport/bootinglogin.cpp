// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/bootinglogin.h"

namespace Core
{
bool BootingLogin::beginAttempt()
{
    m_hasSentPassword = false;
    if (m_bootEnds && m_bootEnds->hasExpired())
        m_mayBeBooting = false;
    return m_mayBeBooting && (m_expectsKey || m_bootEnds);
}

void BootingLogin::noteUnreachable()
{
    m_mayBeBooting = true;
    m_bootEnds.reset();
}

void BootingLogin::noteLoggedIn()
{
    m_usesPassword = m_hasSentPassword;
    m_expectsKey = !m_hasSentPassword;
    m_mayBeBooting = false;
}

bool BootingLogin::retriesRefusedKey()
{
    m_mayBeBooting = m_mayBeBooting && !m_hasSentPassword && !m_usesPassword;
    if (m_mayBeBooting && !m_bootEnds)
        m_bootEnds.emplace(m_bootTime);
    return m_mayBeBooting;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/loginbackoff.h"

namespace Core
{
using namespace std::chrono_literals;

void LoginBackoff::record(const FenceLogin &login, const Expected<PowerState> &result)
{
    // A refused login from cluster.conf means that fencing is broken, so its repair must be noticed
    // promptly. RedfishSession limits its own logins.
    if (login.fromClusterConf || login.address.protocol == BmcProtocol::Redfish)
        return;
    if (result) {
        m_hasWorked = true;
        m_refusals = 0;
    } else if (!m_hasWorked && result.error().kind == ErrorKind::AuthRefused) {
        ++m_refusals;
    }
}

std::chrono::milliseconds LoginBackoff::pause() const
{
    if (m_refusals == 0)
        return 0ms;
    return m_refusals == 1 ? 30min : 6h;
}
} // namespace Core

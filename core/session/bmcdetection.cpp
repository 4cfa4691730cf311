// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/bmcdetection.h"

#include "core/bmc/redfishclient.h"
#include "core/session/bmcaddress.h"

#include <algorithm>

namespace Core
{
BmcDetection::BmcDetection(ChannelFactory channels) : m_channels(std::move(channels))
{
}

void BmcDetection::follow(const NodeName &node, const FenceLogin &login)
{
    if (login.address.protocol == BmcProtocol::Unspecified)
        m_undecided[node] = toRedfishAddress(login.address);
    else
        m_undecided.erase(node);
}

bool BmcDetection::settled() const
{
    return std::ranges::all_of(m_probes, [this](const auto &probe) {
        return !probe.first.second.isEmpty() || m_probed.contains(probe.first.first);
    });
}

void BmcDetection::takeResult(const BmcRoute &bmcRoute, const Expected<PowerState> &power)
{
    // Trying a refused password with another protocol would count towards an account lockout.
    if (power || power.error().kind == ErrorKind::AuthRefused)
        m_undecided.erase(bmcRoute.of);
    const auto undecided = m_undecided.find(bmcRoute.of);
    const std::pair route(bmcRoute.of, bmcRoute.through);
    if (undecided == m_undecided.end() || m_probes.contains(route))
        return;
    const BmcAddress address = undecided->second;
    const auto anyCertificate = [](const QByteArray &) { return Expected<void>(); };
    m_probes[route] = m_channels(bmcRoute.through, address, anyCertificate);
    probeRedfish(*m_probes[route], address, [this, route](const Expected<void> &found) {
        m_probes.extract(route).mapped().release()->deleteLater();
        if (route.second.isEmpty())
            m_probed.insert(route.first);
        if (found && m_undecided.erase(route.first) > 0)
            emit foundRedfish(route.first);
    });
}
} // namespace Core

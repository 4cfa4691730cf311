// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/httpschannel.h"
#include "core/bmc/ipmitool.h"

#include <QSet>

#include <map>

namespace Core
{
// Detects whether a BMC with no configured protocol supports Redfish, if IPMI has never worked. The
// probe sends no credentials, and takes the same route as the failed query. Main thread.
class BmcDetection : public QObject
{
    Q_OBJECT
public:
    // `through` is empty for this workstation.
    using ChannelFactory = std::function<std::unique_ptr<HttpsChannel>(
        const NodeName &through, const BmcAddress &address, CertificateCheck check)>;
    explicit BmcDetection(ChannelFactory channels);

    void follow(const NodeName &node, const FenceLogin &login);
    void takeResult(const BmcRoute &bmcRoute, const Expected<PowerState> &power);
    bool settled() const; // no initial probe from this workstation is still running

signals:
    void foundRedfish(const Core::NodeName &node);

private:
    const ChannelFactory m_channels;
    std::map<NodeName, BmcAddress> m_undecided;
    // Keyed by route.
    std::map<std::pair<NodeName, NodeName>, std::unique_ptr<HttpsChannel>> m_probes;
    QSet<NodeName> m_probed; // the BMCs probed from this workstation
};
} // namespace Core

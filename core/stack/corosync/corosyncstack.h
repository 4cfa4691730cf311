// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/stack.h"

namespace Core
{
// What the kinds have in common whose votes corosync 2 or 3 counts, whoever manages their guests.
class CorosyncStack : public Stack
{
public:
    using Stack::Stack;

    // A third vote that a node does not get, a link that is cut while another one carries the
    // cluster, a file that is not what runs.
    QList<Finding> findings(const ClusterSnapshot &snapshot) const override;
    ActionPlan planActivation(const ActivationRequest &wish,
                              const ClusterSnapshot &snapshot) const override;

protected:
    static constexpr auto confQuestion
        = R"sh(f=$R/etc/corosync/corosync.conf; [ ! -f "$f" ] || cat "$f")sh";
    static Expected<Peers> peersByConf(const QByteArray &conf);
};
} // namespace Core

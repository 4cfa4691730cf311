// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/stack/stack.h"

namespace Core
{
// The base class of stacks that use corosync 2 or 3 for quorum, with any HA manager.
class CorosyncStack : public Stack
{
public:
    using Stack::Stack;

    // Reports a missing QDevice vote, a failed redundant link, and a configuration file that
    // differs from the running one.
    Problems checks(const ClusterSnapshot &snapshot) const override;
    ActionPlan planActivation(const ActivationRequest &request,
                              const ClusterSnapshot &snapshot) const override;

protected:
    static constexpr auto corosyncConfQuery
        = R"sh(f=$R/etc/corosync/corosync.conf; [ ! -f "$f" ] || cat "$f")sh";
    // The read-only login may run it too.
    static constexpr auto ownNodeIdQuery = "timeout 5 corosync-quorumtool -s 2>/dev/null";
    // From the failure of a node until corosync has a membership without it.
    static TimeRange nodeLossDetectionTime(const ClusterConfig &config);
    static Expected<Peers> peersFromCorosyncConf(const QByteArray &conf);
    // The node that has the id in the output of ownNodeIdQuery; empty if there is none.
    static NodeName nodeWithOwnId(const ClusterConfig &config, const QByteArray &output);
};
} // namespace Core

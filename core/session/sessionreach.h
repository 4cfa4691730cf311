// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionreach.h"
#include "core/collect/collector.h"
#include "core/config/clusterprofile.h"

namespace Core
{
// Gives actions access to a session's machines, through the collector's connections and probes.
class SessionReach final : public ActionReach
{
public:
    SessionReach(const ClusterProfile &profile, Collector &collector);

    // Makes a watcher outside the cluster reachable under its address.
    void setWatcher(std::shared_ptr<Transport> transport, bool needsSudo);
    const std::shared_ptr<Transport> &watcher() const { return m_watcher; }

    QList<NodeName> machines() const override;
    Transport *transport(const NodeName &of) override;
    Bmc *bmc(const BmcRoute &route) override { return m_collector.bmc(route); }
    MachineContext context(const NodeName &of) const override;
    bool sudo(const NodeName &of) const override;
    QFuture<SnapshotPtr> fresh() override { return m_collector.requestFreshSnapshot(); }
    void relistVolumes() override { m_collector.relistVolumes(); }
    SnapshotPtr latest() const override { return m_collector.latest(); }
    void suspendDeviceProbes(const QList<NodeName> &machines) override
    {
        m_collector.suspendDeviceProbes(machines);
    }

private:
    bool isOutsideWatcher(const NodeName &name) const;

    const ClusterProfile &m_profile;
    Collector &m_collector;
    std::shared_ptr<Transport> m_watcher;
    bool m_watcherNeedsSudo = false;
};

MachineKind kindOf(const ProfileMachine &machine);
// The error for a machine that is not in this cluster.
Error unknownMachine(const NodeName &machine);
} // namespace Core

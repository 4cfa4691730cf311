// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/monitor/clustermonitor.h"
#include "core/watch/announcer.h"
#include "tests/faults/faultycluster.h"

#include <QTemporaryDir>

namespace Faults
{
// The watcher's monitor and announcer in virtual time. Like a watcher on another machine, it has no
// audit log.
class VirtualWatcher
{
public:
    explicit VirtualWatcher(FaultyCluster &cluster);

    QList<Watch::Alert> tick(); // returns the new alerts
    const Core::ClusterMonitor &monitor() const { return m_monitor; }

private:
    FaultyCluster &m_cluster;
    Core::SnapshotPtr m_snapshot;
    Core::ClusterMonitor m_monitor;
    QTemporaryDir m_folder;
    Watch::Outbox m_outbox{m_folder.filePath(QStringLiteral("outbox.db")), {}};
    std::optional<Watch::Announcer> m_announcer;
    std::string m_polledState;
    Lab::Time m_polledAt{0};
};
} // namespace Faults

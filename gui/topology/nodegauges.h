// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/cardfacts.h"

#include <QHash>
#include <QPointer>

namespace Gui
{
// The CPU and RAM bars of the node cards. CPU usage is the share of time that was not idle between
// the last two polls of /proc/uptime, so it includes I/O wait and requires no probe of its own.
class NodeGauges
{
public:
    QList<GaugeFacts> update(const Core::Machine &node, const ClusterSource &source);

private:
    struct CpuSample {
        double uptime = 0; // seconds
        double idle = 0; // seconds, summed over all CPUs
        std::optional<double> idleCpus = {}; // average since the previous sample
        bool isSinceBoot = false; // there was no previous sample
    };
    std::optional<double> cpuUsage(const Core::Machine &node, const ClusterSource &source);

    QPointer<const ClusterSource> m_source;
    QHash<Core::NodeName, CpuSample> m_samples;
};
} // namespace Gui

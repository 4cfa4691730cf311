// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "mechanisms/simulation.h"
#include "mechanisms/virtualfence.h"
#include "tests/faults/copyprobes.h"
#include "tests/histories/virtualfiles.h"

#include <QMap>
#include <QString>

#include <functional>

namespace Histories
{
using Faults::nodeName;
using Faults::nodeNumber;

// The lab's simulation in virtual time, with small disks so that copies take few commands.
class VirtualCluster
{
public:
    explicit VirtualCluster(quint64 seed);

    // The result of a detached command can be queried again later.
    Core::CommandOutput run(int node, const Core::Command &command);
    bool apply(const QString &event); // returns false if the lab refuses the event
    void pass(double seconds);
    double now() { return double(m_simulation.queue().now().count()) / 1000.0; }

    Core::SnapshotPtr snapshot();
    void setActionRunning(bool running);

    const Lab::World &world() const { return m_simulation.world(); }
    Lab::Replication &replication() { return m_simulation.replication(); }
    VirtualFiles &files() { return m_files; }

private:
    Core::CommandOutput execute(int node, const Core::Command &command);
    Faults::ProbeOutputs probeOutputs(int node);

    Lab::VirtualFence m_fence;
    Lab::Simulation m_simulation;
    VirtualFiles m_files;
    Faults::CopyProbes m_copyProbes;
    Faults::LabProbes m_probes;
    bool m_isActionRunning = false;
    Core::SnapshotPtr m_snapshot; // null if the state may have changed
    QMap<QString, Core::CommandOutput> m_taskResults; // by the task's key
};
} // namespace Histories

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "mechanisms/virtualfence.h"
#include "tests/fakecluster/shellenvironment.h"
#include "tests/faults/labprobes.h"
#include "tests/histories/writebook.h"

namespace Faults
{
// The training cluster in virtual time. It records every write and every guest that runs twice.
class FaultyCluster
{
public:
    explicit FaultyCluster(quint64 seed);

    // Lab events and "wait SECONDS", separated by "; ". Stops at the first event that the lab
    // refuses, and returns the reason.
    QString play(const QString &events);
    void pass(Lab::Time time);
    // Returns nullopt if the connection is lost first. `meanwhile` is called as time passes.
    std::optional<Core::CommandOutput> run(int node, const Core::Command &command,
                                           const std::function<void()> &meanwhile);

    Lab::Time now() { return m_simulation.queue().now(); }
    const Core::Clock &clock() const { return m_clock; }
    LabBoard &board() { return m_board; }
    const Lab::World &world() const { return m_simulation.world(); }
    Lab::Simulation &simulation() { return m_simulation; }
    Core::SnapshotPtr snapshot() { return m_probes.poll(); }

    const std::set<int> &guestsThatRanTwice() const { return m_ranTwice; }
    QStringList volumesWithLostWrites() const; // an acknowledged write is on neither disk

    // Called every few seconds while time passes.
    std::function<void()> consoleTick = [] {};
    std::function<void()> watcherTick = [] {};

private:
    Lab::VirtualFence m_fence;
    Lab::Simulation m_simulation;
    Testing::VirtualClock m_clock{[this] { return now(); }};
    LabBoard m_board{m_simulation};
    LabProbes m_probes;
    Lab::Time m_nextTick{0};
    Histories::WriteBook m_writes;
    std::set<int> m_ranTwice;
};
} // namespace Faults

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/simulation.h"
#include "office/host.h"
#include "office/layout.h"

namespace Lab::Office
{
// Proxmox VE 9 on the machines of a simulation, whose world must come from officeWorld().
class Cluster final : private OperatingSystem
{
public:
    explicit Cluster(Simulation &simulation, const SharedFiles &layout = officeLayout());
    ~Cluster() override = default;
    Cluster(const Cluster &) = delete;
    Cluster &operator=(const Cluster &) = delete;

    Simulation &simulation() { return m_simulation; }
    State &state() { return m_state; }
    const State &state() const { return m_state; }
    Host host(int id) { return {*this, id}; }
    std::array<Host, 2> hosts() { return {host(1), host(2)}; }

    // Deletes a file that a user wrote; see Simulation::readFile.
    std::function<void(const std::string &machine, const std::string &path)> removeFile
        = [](const std::string &, const std::string &) {};

private:
    void boot(int node) override;
    void crash(int node) override;
    void shutDown(int node, Halt halt, const std::function<void()> &then) override;
    void tick();

    Simulation &m_simulation;
    State m_state;
};
} // namespace Lab::Office

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/fencerun.h"
#include "pdu.h"

#include <functional>
#include <map>
#include <string>
#include <sys/types.h>

namespace Lab
{

class Site;
class Simulation;

// Runs a real fence agent process: the fence_ipmilan in the lab's bin folder, which calls the real
// ipmitool. The arguments from cluster.conf go to its standard input. The only other agent is
// fence_apc, for the simulated PDU.
class LiveFence : public FencePort
{
public:
    explicit LiveFence(const Site &site) : m_site(site) { }
    void bind(Simulation &simulation) { m_simulation = &simulation; }

    void fence(int observer, const FenceJob &job, std::function<void(int)> done) override;
    // Returns true if the child was an agent. Its result is then posted to the event queue.
    bool childEnded(pid_t child, int exit);
    Pdu &pdu() { return m_pdu; }

private:
    const Site &m_site;
    Simulation *m_simulation = nullptr;
    Pdu m_pdu;
    std::map<pid_t, std::function<void(int)>> m_jobs;
};

} // namespace Lab

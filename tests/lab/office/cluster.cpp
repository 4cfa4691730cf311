// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/cluster.h"

#include "office/backups.h"
#include "office/corosync.h"
#include "office/crm.h"
#include "office/guests.h"
#include "office/lrm.h"
#include "office/scheduler.h"
#include "office/systemd.h"
#include "office/zfs.h"

namespace Lab::Office
{
namespace
{
bool hasWatchdogExpired(Host host)
{
    constexpr Time timeout = 60s;
    const Time now = host.now();
    return now - host.memory().crm.watchdogFed.value_or(now) > timeout
        || now - host.memory().lrm.watchdogFed.value_or(now) > timeout;
}
} // namespace

Cluster::Cluster(Simulation &simulation, const SharedFiles &layout) : m_simulation(simulation)
{
    m_state.shared = layout;
    m_simulation.machines().install(*this);
    beginHealthy(*this);
    tick();
}

void Cluster::boot(int node)
{
    bootSystem(host(node));
}

void Cluster::crash(int node)
{
    NodeState &local = m_state.node(node);
    if (!local.staleFiles)
        local.staleFiles = m_state.shared;
    local.memory = {};
    if (local.packages == Packages::Upgraded)
        host(node).machine().kernel = newKernel;
}

void Cluster::shutDown(int node, Halt halt, const std::function<void()> &then)
{
    shutDownSystem(host(node), halt, then);
}

void Cluster::tick()
{
    m_simulation.queue().after(1s, [this] { tick(); });
    tickCorosync(*this);
    for (const Host node : hosts()) {
        if (hasWatchdogExpired(node)) {
            node.warn("watchdog-mux", "client watchdog expired - disable watchdog updates");
            m_simulation.machines().reset(node.id());
        }
        if (!node.machine().running())
            continue;
        tickGuests(node);
        tickPool(node);
        tickCrm(node);
        tickLrm(node);
        if (node.now() % 60s < 1s && node.runs("pvescheduler") && node.canWrite()) {
            runDueReplications(node);
            runDueBackup(node);
        }
    }
}
} // namespace Lab::Office

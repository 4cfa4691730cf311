// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/lrm.h"

#include "office/corosync.h"
#include "office/guests.h"
#include "office/migration.h"
#include "render/text.h"

#include <algorithm>
#include <utility>

namespace Lab::Office
{
namespace
{
constexpr auto lrmUnit = "pve-ha-lrm";
constexpr std::size_t mostWorkers = 4;
constexpr int roundsUntilIdle = 60;

void publishLrmStatus(Host host)
{
    LrmStatus &status = host.memory().lrm.status;
    status.written = host.wall();
    if (host.canWrite())
        host.shared().lrms[host.id()] = status;
}

bool hasActiveServices(Host host)
{
    return std::ranges::any_of(host.shared().manager.services, [host](const auto &entry) {
        using enum HaState;
        const HaState state = entry.second.state;
        return (entry.second.node == host.id() || entry.second.isMoving()) && state != Stopped
            && state != Freeze && state != Error;
    });
}

bool hasWorkers(const Lrm &lrm)
{
    return !lrm.working.empty() || !lrm.queued.empty();
}

void finishOrder(Host host, int guest, const HaService &order, bool succeeded)
{
    Lrm &lrm = host.memory().lrm;
    lrm.working.erase(guest);
    if (!succeeded && order.state == HaState::Started) {
        host.warn(lrmUnit, "unable to start service " + host.guest(guest).sid());
        if (lrm.retried.insert(guest).second)
            return;
    }
    if (!succeeded && order.isMoving())
        host.warn(lrmUnit, "service " + host.guest(guest).sid() + " not moved (migration error)");
    lrm.retried.erase(guest);
    lrm.hasStopErrors = lrm.hasStopErrors || (!succeeded && order.uid == 0);
    lrm.status.results[order.uid] = succeeded;
}

void executeOrder(Host host, int guest, const HaService &order)
{
    const bool starts = order.state == HaState::Started;
    if (host.guest(guest).node != host.id())
        return finishOrder(host, guest, order, false);
    if (!order.isMoving() && host.state().runsOn(guest, host.id()) == starts)
        return finishOrder(host, guest, order, true);

    host.memory().lrm.working.insert(guest);
    const std::string sid = host.guest(guest).sid();
    const Done done = [=](const std::string &error) {
        if (!error.empty())
            host.warn(lrmUnit, error);
        else if (!order.isMoving())
            host.log(lrmUnit, "service status " + sid + (starts ? " started" : " stopped"));
        finishOrder(host, guest, order, error.empty());
        publishLrmStatus(host);
    };
    if (!order.isMoving()) {
        host.log(lrmUnit, (starts ? "starting service " : "stopping service ") + sid);
        return starts ? startGuest(host, guest, done) : shutDownGuest(host, guest, done);
    }
    if (order.state == HaState::Migrate && !host.guest(guest).isContainer)
        return migrateGuest(host, guest, done);
    shutDownGuest(host, guest, [=](const std::string &error) {
        return error.empty() ? migrateGuest(host, guest, done) : done(error);
    });
}

void startWorkers(Host host)
{
    Lrm &lrm = host.memory().lrm;
    while (!lrm.queued.empty() && lrm.working.size() < mostWorkers) {
        const auto order = lrm.queued.extract(lrm.queued.begin());
        executeOrder(host, order.key(), order.mapped());
    }
}

void queueOrders(Host host)
{
    using enum HaState;
    Lrm &lrm = host.memory().lrm;
    std::map<int, bool> earlier = std::exchange(lrm.status.results, {});
    for (const auto &[guest, service] : host.shared().manager.services) {
        if (service.node != host.id() || lrm.working.contains(guest))
            continue;
        if (earlier.contains(service.uid) && service.state != Stopped)
            lrm.status.results.insert(earlier.extract(service.uid));
        else if (service.isMoving() || service.state == Started || service.state == Stopped
                 || service.state == RequestStop)
            lrm.queued[guest] = service;
    }
}

bool renewAgentLock(Host host)
{
    if (host.shared().manager.nodes.at(host.id()) == HaNodeState::Fence)
        return false;
    for (int attempt = 0; attempt < 2; ++attempt) {
        if (acquireLock(host, host.shared().agentLocks.at(host.id()), lrmUnit)) {
            host.memory().lrm.watchdogFed = host.now();
            return true;
        }
    }
    return false;
}

void closeWatchdog(Host host)
{
    host.memory().lrm.watchdogFed.reset();
    releaseLock(host, host.shared().agentLocks.at(host.id()), lrmUnit);
}

LrmMode requestedMode(Host host)
{
    const ManagerStatus &manager = host.shared().manager;
    if (manager.maintenanceRequests.contains(host.id()))
        return LrmMode::Maintenance;
    return manager.arming == Arming::Armed ? LrmMode::Active : LrmMode::Disarm;
}

LrmState nextLrmState(Host host)
{
    using enum LrmState;
    Lrm &lrm = host.memory().lrm;
    const LrmMode mode = lrm.status.mode;
    if (lrm.status.state == Waiting)
        return mode != LrmMode::Disarm && hasActiveServices(host) && renewAgentLock(host) ? Active
                                                                                          : Waiting;
    const bool isBusy = hasActiveServices(host) || hasWorkers(lrm);
    if (lrm.status.state == Maintenance && mode == LrmMode::Maintenance && !isBusy) {
        closeWatchdog(host);
        return Maintenance;
    }
    if (!renewAgentLock(host))
        return LostLock;
    if (mode == LrmMode::Maintenance || (lrm.status.state == Maintenance && isBusy))
        return Maintenance;
    const bool hasServices
        = std::ranges::any_of(host.shared().manager.services,
                              [host](const auto &entry) { return entry.second.node == host.id(); });
    lrm.idleRounds = hasServices ? 0 : lrm.idleRounds + 1;
    if (hasWorkers(lrm) || (mode != LrmMode::Disarm && lrm.idleRounds <= roundsUntilIdle))
        return Active;
    lrm.idleRounds = 0;
    closeWatchdog(host);
    return Waiting;
}

bool mayLrmExit(Host host)
{
    const Lrm &lrm = host.memory().lrm;
    if (lrm.status.state == LrmState::Waiting)
        return true;
    const bool abandonsServices
        = lrm.status.state == LrmState::Active && lrm.status.mode == LrmMode::Shutdown;
    return !hasWorkers(lrm) && (abandonsServices || !hasActiveServices(host));
}

LrmMode modeForShutdown(Host host)
{
    const ShutdownPolicy policy = host.shared().policy;
    if (policy == ShutdownPolicy::Migrate)
        return LrmMode::Maintenance;
    const bool freezes = policy == ShutdownPolicy::Freeze
        || (policy == ShutdownPolicy::Conditional && host.memory().rebooting);
    return freezes ? LrmMode::Restart : LrmMode::Shutdown;
}
} // namespace

void tickLrm(Host host)
{
    Lrm &lrm = host.memory().lrm;
    LrmStatus &status = lrm.status;
    if (status.state == LrmState::Active || status.state == LrmState::Maintenance)
        startWorkers(host);
    const bool isBlocked = host.memory().corosync.quorate && !host.canWrite();
    if (host.now() < lrm.nextRound || isBlocked || !host.runs(lrmUnit))
        return;
    if (!lrm.stopping)
        status.mode = requestedMode(host);
    if (const LrmState before = std::exchange(status.state, nextLrmState(host));
        before != status.state)
        host.log(lrmUnit, stringPrintf("status change %s => %s", word(before), word(status.state)));
    lrm.nextRound = host.now() + (status.state == LrmState::Active ? 10s : 5s);

    if (lrm.stopping && mayLrmExit(host)) {
        if (!lrm.hasStopErrors)
            closeWatchdog(host);
        host.log(lrmUnit, "server stopped");
        host.memory().units.erase(lrmUnit);
    } else if (status.state == LrmState::Maintenance
               || (status.state == LrmState::Active && !lrm.stopping)) {
        queueOrders(host);
        startWorkers(host);
    }
    if (status.state != LrmState::LostLock)
        publishLrmStatus(host);
}

void requestLrmStop(Host host)
{
    Lrm &lrm = host.memory().lrm;
    if (std::exchange(lrm.stopping, true))
        return;
    const bool isShutdown = host.memory().shuttingDown;
    const LrmMode mode = isShutdown ? modeForShutdown(host) : LrmMode::Restart;
    host.log(lrmUnit,
             isShutdown ? stringPrintf("got shutdown request with shutdown policy '%s'",
                                       word(host.shared().policy))
                        : std::string("restart LRM, freeze all services"));
    for (const auto &[guest, service] : host.shared().manager.services) {
        if (isShutdown && mode != LrmMode::Maintenance && service.node == host.id()
            && !lrm.working.contains(guest))
            lrm.queued[guest] = {.state = HaState::RequestStop};
    }
    if (lrm.status.mode != LrmMode::Maintenance)
        lrm.status.mode = mode;
    publishLrmStatus(host);
}
} // namespace Lab::Office

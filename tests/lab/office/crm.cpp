// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/crm.h"

#include "office/corosync.h"
#include "office/placement.h"
#include "render/text.h"

#include <algorithm>
#include <utility>

namespace Lab::Office
{
namespace
{
constexpr auto crmUnit = "pve-ha-crm";

// One round of the master.
class ManagerRound
{
public:
    explicit ManagerRound(Host host)
        : m_host(host), m_files(host.shared()), m_status(m_files.manager)
    {
    }

    void run()
    {
        for (const int node : {1, 2})
            followNode(node);
        if (m_status.arming == Arming::Armed)
            followResources();
        for (const CrmCommand &command : std::exchange(m_files.commands, {}))
            obey(command);
        balanceLoad(m_host);
        if (m_status.arming == Arming::Armed || !disarm()) {
            while (advanceServices()) { }
        }
        m_status.master = m_host.id();
        m_status.written = m_host.wall();
    }

private:
    using enum HaState;

    std::string nameOf(int node) const { return m_host.world().nameOf(node); }
    std::string quotedSid(int guest) const { return "'" + m_host.guest(guest).sid() + "'"; }
    bool isOnline(int node) const { return m_status.nodes.at(node) == HaNodeState::Online; }
    bool isInMaintenance(int node) const
    {
        return m_status.nodes.at(node) == HaNodeState::Maintenance;
    }
    static bool delaysDisarming(const HaService &service)
    {
        return service.isMoving() || service.state == Fence || service.state == Recovery;
    }

    HaRequest requestOf(int guest) const
    {
        return m_files.resources.contains(guest) ? m_files.resources.at(guest)
                                                 : HaRequest::Disabled;
    }

    // A new master starts this delay again.
    bool isOverdue(int node) const
    {
        const Time seen
            = m_host.memory().crm.lastOnline.try_emplace(node, m_host.now()).first->second;
        return !isOnline(node) && m_host.now() - seen >= 60s;
    }

    void setNodeState(int node, HaNodeState state)
    {
        if (const HaNodeState before = std::exchange(m_status.nodes.at(node), state);
            before != state)
            m_host.log(crmUnit,
                       stringPrintf("node '%s': state changed from '%s' => '%s'",
                                    nameOf(node).c_str(), word(before), word(state)));
    }

    void followNode(int node)
    {
        const bool isMember = node == m_host.id() || m_host.memory().corosync.seesPeer;
        const bool reportsMaintenance = m_files.lrms.at(node).mode == LrmMode::Maintenance;
        if (isMember)
            m_host.memory().crm.lastOnline[node] = m_host.now();
        if (m_status.nodes.at(node) == HaNodeState::Fence
            || (isInMaintenance(node) && reportsMaintenance))
            return;
        if (!isMember)
            return setNodeState(node, HaNodeState::Unknown);
        setNodeState(node,
                     isOnline(node) && reportsMaintenance ? HaNodeState::Maintenance
                                                          : HaNodeState::Online);
    }

    void followResources()
    {
        std::erase_if(m_status.services, [this](const auto &entry) {
            return !m_files.resources.contains(entry.first);
        });
        for (const auto &[guest, request] : m_files.resources) {
            if (m_status.services.contains(guest))
                continue;
            const int node = m_host.guest(guest).node;
            m_status.services[guest] = {request == HaRequest::Started ? RequestStart : RequestStop,
                                        node, ++m_host.state().serial};
            m_host.log(crmUnit,
                       "adding new service " + quotedSid(guest) + " on node '" + nameOf(node)
                           + "'");
        }
    }

    void requestMove(const CrmCommand &command, HaState move)
    {
        const std::string text
            = word(move) + (" " + m_host.guest(command.guest).sid()) + " " + nameOf(command.node);
        if (!isOnline(command.node))
            return m_host.warn(crmUnit, "crm command error - node not online: " + text);
        const auto service = m_status.services.find(command.guest);
        if (service == m_status.services.end() || service->second.node == command.node)
            return;
        service->second.requestedMove = move;
        m_host.log(crmUnit, "got crm command: " + text);
    }

    void obey(const CrmCommand &command)
    {
        switch (command.kind) {
        case CrmCommand::Kind::Migrate:
            return requestMove(command, Migrate);
        case CrmCommand::Kind::Relocate:
            return requestMove(command, Relocate);
        case CrmCommand::Kind::EnterMaintenance:
            if (m_status.arming == Arming::Armed && isOnline(command.node))
                m_status.maintenanceRequests.insert(command.node);
            return;
        case CrmCommand::Kind::LeaveMaintenance:
            m_status.maintenanceRequests.erase(command.node);
            return;
        case CrmCommand::Kind::Disarm:
            m_status.arming = std::max(m_status.arming, Arming::Disarming);
            return m_host.log(crmUnit, "got crm command: disarm-ha freeze");
        case CrmCommand::Kind::Arm:
            m_status.arming = Arming::Armed;
            return m_host.log(crmUnit, "got crm command: arm-ha");
        }
    }

    // Returns false while a service has to finish its move or its recovery.
    bool disarm()
    {
        if (std::ranges::any_of(m_status.services,
                                [](const auto &entry) { return delaysDisarming(entry.second); }))
            return false;
        for (const auto &[guest, service] : m_status.services) {
            if (service.state != Freeze && service.state != Error)
                enter(guest, Freeze);
        }
        const auto hasDisarmed = [this](const auto &lrm) {
            return !isOnline(lrm.first) || lrm.second.mode == LrmMode::Disarm;
        };
        if (std::ranges::all_of(m_files.lrms, hasDisarmed))
            m_status.arming = Arming::Disarmed;
        return true;
    }

    void enter(int guest, HaState state)
    {
        HaService &service = m_status.services.at(guest);
        std::string line = stringPrintf("service %s: state changed from '%s' to '%s'",
                                        quotedSid(guest).c_str(), word(service.state), word(state));
        service.state = state;
        service.uid = ++m_host.state().serial;
        service.running = false;
        service.requestedMove.reset();
        if (service.isMoving())
            line += "  (node = " + nameOf(service.node)
                + ", target = " + nameOf(World::peerOf(service.node)) + ")";
        else if (state == Started)
            line += "  (node = " + nameOf(service.node) + ")";
        m_host.log(crmUnit, line);
        m_host.note(line);
    }

    void resume(int guest)
    {
        enter(guest, requestOf(guest) == HaRequest::Started ? Started : RequestStop);
    }

    std::optional<bool> resultOf(const HaService &service) const
    {
        const std::map<int, bool> &results = m_files.lrms.at(service.node).results;
        return results.contains(service.uid) ? std::optional(results.at(service.uid))
                                             : std::nullopt;
    }

    bool beginRequestedMove(int guest, HaService &service)
    {
        const std::optional<HaState> move = std::exchange(service.requestedMove, {});
        if (move && isOnline(World::peerOf(service.node)))
            enter(guest, *move);
        return service.isMoving();
    }

    void superviseStarted(int guest, HaService &service)
    {
        if (isOverdue(service.node))
            return enter(guest, Fence);
        if (isInMaintenance(service.node))
            service.maintenanceNode = service.node;
        else if (!isOnline(service.node))
            return;
        if (requestOf(guest) != HaRequest::Started)
            return enter(guest, RequestStop);
        if (beginRequestedMove(guest, service))
            return;

        const std::optional<bool> started = resultOf(service);
        if (started) {
            service.running = *started;
            service.uid = ++m_host.state().serial;
            if (*started)
                service.failedNodes.clear();
            else
                service.failedNodes.push_back(service.node);
        }
        if (service.failedNodes.size() > 1) {
            m_host.warn(crmUnit,
                        "recovery policy for service " + m_host.guest(guest).sid()
                            + " failed, entering error state. Failed nodes: "
                            + nameOf(service.failedNodes[0]) + ", "
                            + nameOf(service.failedNodes[1]));
            return enter(guest, Error);
        }
        const int other = World::peerOf(service.node);
        const bool moves = isOnline(other)
            && (started == false || !isOnline(service.node) || failsBack(m_files, guest));
        const int next = moves ? other : service.node;
        if (service.maintenanceNode == next && isOnline(next))
            service.maintenanceNode = 0;
        if (moves)
            enter(guest, m_host.guest(guest).isContainer ? Relocate : Migrate);
    }

    void superviseStopped(int guest, HaService &service)
    {
        service.node = m_host.guest(guest).node;
        if (beginRequestedMove(guest, service) || requestOf(guest) == HaRequest::Disabled)
            return;
        if (isOverdue(service.node) && !isInMaintenance(service.node))
            enter(guest, Fence);
        else if (requestOf(guest) == HaRequest::Started)
            enter(guest, RequestStart);
    }

    void awaitLrm(int guest, HaService &service)
    {
        const std::optional<bool> succeeded = resultOf(service);
        if (!succeeded) {
            if (isOverdue(service.node))
                enter(guest, Fence);
            return;
        }
        if (!*succeeded)
            m_host.warn(crmUnit,
                        "service " + quotedSid(guest)
                            + (service.isMoving() ? " - migration failed (exit code 1)"
                                                  : " stop failed (exit code 1)"));
        if (!service.isMoving())
            return enter(guest, *succeeded ? Stopped : Error);
        if (*succeeded)
            service.node = World::peerOf(service.node);
        resume(guest);
    }

    void stopIfDisabled(int guest, HaService &service)
    {
        if (requestOf(guest) != HaRequest::Disabled)
            return;
        service.failedNodes.clear();
        enter(guest, Stopped);
    }

    void recover(int guest, HaService &service)
    {
        const int target
            = isOnline(World::peerOf(service.node)) ? World::peerOf(service.node) : service.node;
        const std::string subject
            = "service " + quotedSid(guest) + " from fenced node '" + nameOf(service.node) + "'";
        if (!isOnline(target)) {
            m_host.warn(crmUnit, "recovering " + subject + " failed, no recovery node found");
            return stopIfDisabled(guest, service);
        }
        m_host.log(crmUnit, "recover " + subject + " to node '" + nameOf(target) + "'");
        m_host.guest(guest).lock.clear();
        m_host.guest(guest).node = service.node = target;
        resume(guest);
    }

    void advance(int guest, HaService &service)
    {
        switch (service.state) {
        case RequestStart:
            return enter(guest, Started);
        case Started:
            return superviseStarted(guest, service);
        case Stopped:
            return superviseStopped(guest, service);
        case RequestStop:
        case Migrate:
        case Relocate:
            return awaitLrm(guest, service);
        case Freeze:
            if (m_files.lrms.at(service.node).mode == LrmMode::Active)
                resume(guest);
            return;
        case Fence:
            return;
        case Recovery:
            return recover(guest, service);
        case Error:
            return stopIfDisabled(guest, service);
        }
    }

    // The lock of a node outlasts its watchdog, so taking the lock proves the reset.
    bool completeFence(int node)
    {
        if (m_status.nodes.at(node) != HaNodeState::Fence
            || !acquireLock(m_host, m_files.agentLocks.at(node), crmUnit))
            return false;
        m_host.log(crmUnit,
                   "fencing: acknowledged - got agent lock for node '" + nameOf(node) + "'");
        setNodeState(node, HaNodeState::Unknown);
        for (const auto &[guest, service] : m_status.services) {
            if (service.node == node && service.state == Fence)
                enter(guest, Recovery);
        }
        return true;
    }

    // Returns whether anything has changed.
    bool advanceServices()
    {
        bool changed = false;
        std::set<int> toFence;
        for (auto &[guest, service] : m_status.services) {
            const HaState before = service.state;
            if (m_status.arming == Arming::Armed || delaysDisarming(service))
                advance(guest, service);
            const bool canFreeze = service.state == Started || service.state == Stopped
                || service.state == RequestStop;
            if (canFreeze && m_files.lrms.at(service.node).mode == LrmMode::Restart)
                enter(guest, Freeze);
            if (service.state == Fence)
                toFence.insert(service.node);
            changed = changed || service.state != before;
        }
        for (const int node : toFence)
            setNodeState(node, HaNodeState::Fence);
        return completeFence(m_host.peer().id()) || completeFence(m_host.id()) || changed;
    }

    Host m_host;
    SharedFiles &m_files;
    ManagerStatus &m_status;
};
} // namespace

void tickCrm(Host host)
{
    Crm &crm = host.memory().crm;
    const bool isBlocked = host.memory().corosync.quorate && !host.canWrite();
    if (host.now() < crm.nextRound || isBlocked || !host.runs(crmUnit))
        return;
    SharedFiles &files = host.shared();
    crm.watchdogFed.reset();
    if (crm.stopping) {
        releaseLock(host, files.managerLock, crmUnit);
        host.memory().units.erase(crmUnit);
        return;
    }
    const bool isMaster = files.manager.nodes.at(host.id()) != HaNodeState::Fence
        && acquireLock(host, files.managerLock, crmUnit);
    if (std::exchange(crm.isMaster, isMaster) != isMaster) {
        crm.lastOnline.clear();
        host.log(crmUnit,
                 isMaster ? "status change slave => master"
                          : "status change master => lost_manager_lock");
    }
    if (!isMaster)
        return;
    crm.nextRound = host.now() + 10s;
    ManagerRound(host).run();
    if (files.manager.arming != Arming::Disarmed)
        crm.watchdogFed = host.now();
}
} // namespace Lab::Office

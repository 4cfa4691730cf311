// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "rgmanager.h"

#include "note.h"

#include <algorithm>

namespace Lab
{

namespace
{

constexpr Time startTime{3000}; // duration of qm start
constexpr Time startJitter{1000};
constexpr Time recoverDelay{1000}; // events are handled one by one
constexpr Time stopTime{2000};
constexpr Time statusInterval{30000}; // pvevm's status action

} // namespace

const char *word(ServiceState state)
{
    switch (state) {
    case ServiceState::Stopped:
        return "stopped";
    case ServiceState::Starting:
        return "starting";
    case ServiceState::Started:
        return "started";
    case ServiceState::Stopping:
        return "stopping";
    case ServiceState::Failed:
        return "failed";
    case ServiceState::Uninitialized:
        return "uninitialized";
    case ServiceState::Checking:
        return "checking";
    case ServiceState::Recoverable:
        return "recoverable";
    case ServiceState::Recovering:
        return "recovering";
    case ServiceState::Disabled:
        return "disabled";
    case ServiceState::Migrating:
        return "migrating";
    }
    return "";
}

ResourceGroups::ResourceGroups(World &world, EventQueue &queue, GuestHost &guests)
    : m_world(world), m_queue(queue), m_guests(guests)
{
    for (auto &one : m_quorumLost)
        one = std::make_unique<Alarm>(queue);
}

Alarm &ResourceGroups::alarm(int vmid)
{
    auto &one = m_alarms[vmid];
    if (!one)
        one = std::make_unique<Alarm>(m_queue);
    return *one;
}

bool ResourceGroups::active(const Node &node) const
{
    return node.running() && node.cman && node.rgmanager && node.view.quorate && node.fence.joined
        && !m_leaving.count(node.id);
}

// Nothing starts while a member is waiting to be fenced, because the lock space is blocked.
bool ResourceGroups::mayStart(const Node &node) const
{
    return active(node) && node.fence.victims.empty();
}

// "Initializing services": rgmanager first stops each HA guest, on its own node only. That stop
// fails if the guest's configuration has moved to the other node.
void ResourceGroups::start(int id)
{
    Node &node = m_world.node(id);
    if (!node.cman || node.rgmanager)
        return;
    for (const Service &service : m_world.services) {
        const Guest &guest = *m_world.guest(service.vmid);
        if (service.owner != id && runsOn(guest, id) && guest.configNode == id) {
            m_guests.stop(service.vmid, id);
            m_guests.releaseGuestResources(service.vmid, id);
        }
    }
    node.rgmanager = true;
    // A new rgmanager instance causes a transition, so services that could not start are retried.
    for (Service &service : m_world.services)
        service.failedAtRing = -1;
}

// Stops each service in its own thread and waits for all. Source: rgmanager 3.2.0, rg_doall.
void ResourceGroups::stop(int id)
{
    Node &node = m_world.node(id);
    if (!node.rgmanager)
        return;
    m_leaving.insert(id);
    for (Service &service : m_world.services) {
        if (service.owner == id)
            halt(service, ServiceState::Stopped);
    }
    reviewLeaving(node);
}

void ResourceGroups::reviewLeaving(Node &node)
{
    const bool busy = std::any_of(
        m_world.services.begin(), m_world.services.end(), [&](const Service &service) {
            return service.owner == node.id && service.state == ServiceState::Stopping;
        });
    if (!m_leaving.count(node.id) || busy || !node.running())
        return;
    m_leaving.erase(node.id);
    node.rgmanager = node.groupsLocked = false;
    m_queue.after(Time{0}, [] {}); // lets the other node pick up the services
}

void ResourceGroups::forget(int id)
{
    m_leaving.erase(id);
    m_world.node(id).rgmanager = false;
    m_quorumLost.at(static_cast<std::size_t>(id - 1))->clear();
}

// Service states exist only in rgmanager's memory. When the last instance exits they are lost,
// including a manual "disable", and the next one starts everything (autostart). Source: rgmanager,
// rg_state.c (init_rg).
void ResourceGroups::forgetStates()
{
    for (const Node &node : m_world.nodes) {
        if (node.rgmanager)
            return;
    }
    m_halts.clear();
    for (Service &service : m_world.services) {
        alarm(service.vmid).clear();
        service = {service.vmid};
        if (!confOf(service).autostart)
            service.state = ServiceState::Disabled;
    }
}

void ResourceGroups::review()
{
    forgetStates();
    for (Node &node : m_world.nodes)
        reviewQuorum(node);
    for (Service &service : m_world.services)
        reviewService(service);
    for (Node &node : m_world.nodes)
        reviewLeaving(node);
}

// On "Quorum Dissolved", a node stops the services that it runs. Source: rgmanager, rg_event.
void ResourceGroups::reviewQuorum(Node &node)
{
    Alarm &lost = *m_quorumLost.at(static_cast<std::size_t>(node.id - 1));
    bool holds = false;
    for (const Service &service : m_world.services)
        holds = holds
            || (runsOn(*m_world.guest(service.vmid), node.id) && !m_guests.isEnding(service.vmid));
    if (node.running() && node.rgmanager && !node.view.quorate && holds)
        lost.ensureAfter(stopTime, [this, id = node.id] { stopOnQuorumLoss(id); });
    else
        lost.clear();
}

void ResourceGroups::stopOnQuorumLoss(int id)
{
    note(m_world, m_queue.now(), m_world.nameOf(id) + ": rgmanager: Quorum Dissolved");
    const bool otherHalfLives = active(m_world.node(World::peerOf(id)));
    for (Service &service : m_world.services) {
        if (!runsOn(*m_world.guest(service.vmid), id))
            continue;
        m_guests.shutDownWithTimeout(service.vmid, id, agentLimit);
        // The quorate partition is unaware of this and keeps its own state.
        if (!otherHalfLives && service.owner == id) {
            alarm(service.vmid).clear();
            m_halts.erase(service.vmid);
            set(service, ServiceState::Stopped, 0);
        }
    }
}

bool ResourceGroups::isLostAndFenced(int owner) const
{
    const Node &observer = m_world.node(World::peerOf(owner));
    return active(observer) && !observer.view.members.count(owner)
        && !observer.fence.victims.count(owner) && observer.fence.victimNow != owner;
}

void ResourceGroups::reviewService(Service &service)
{
    switch (service.state) {
    case ServiceState::Started:
        reviewStarted(service);
        break;
    case ServiceState::Starting:
    case ServiceState::Recovering:
    case ServiceState::Migrating:
        if (service.owner && isLostAndFenced(service.owner) && !active(m_world.node(service.owner)))
            recoverFrom(service);
        break;
    case ServiceState::Stopping:
        reviewStopping(service);
        break;
    case ServiceState::Stopped:
        if (const int node
            = service.failedAtRing == m_world.ringSequence ? 0 : chooseStartNode(service))
            alarm(service.vmid).ensureAfter(recoverDelay, [this, vmid = service.vmid, node] {
                beginStart(*m_world.service(vmid), node, false);
            });
        break;
    default:
        break;
    }
}

void ResourceGroups::reviewStarted(Service &service)
{
    // A frozen service is never started, not even after its owner was fenced. Source: rgmanager,
    // svc_advise_start.
    if (service.frozen) {
        alarm(service.vmid).clear();
        return;
    }
    if (isLostAndFenced(service.owner)) {
        recoverFrom(service);
        return;
    }
    const bool there = runsOn(*m_world.guest(service.vmid), service.owner);
    if (there || !active(m_world.node(service.owner))) {
        alarm(service.vmid).clear();
        considerBetterNode(service);
        return;
    }
    // The guest was stopped manually. The next status check recovers it.
    if (alarm(service.vmid).isSet())
        return;
    alarm(service.vmid).setAfter(m_world.chance.below(statusInterval), [this, vmid = service.vmid] {
        recover(*m_world.service(vmid));
    });
}

// The owner is dead and fenced. The service moves to an allowed node, or stays stopped.
void ResourceGroups::recoverFrom(Service &service)
{
    const int next = World::peerOf(service.owner);
    if (!allowed(service, next) || violatesExclusivity(service, next)) {
        set(service, ServiceState::Stopped, 0);
        return;
    }
    note(m_world, m_queue.now(), "rgmanager: recovering " + service.name());
    set(service, ServiceState::Recovering, next);
    alarm(service.vmid).setAfter(recoverDelay, [this, vmid = service.vmid, next] {
        beginStart(*m_world.service(vmid), next, true);
    });
}

void ResourceGroups::set(Service &service, ServiceState state, int owner)
{
    if (service.owner && service.owner != owner)
        service.lastOwner = service.owner;
    service.state = state;
    service.owner = owner;
    service.transition = m_queue.now();
}

void ResourceGroups::beginStart(Service &service, int node, bool recovery)
{
    set(service, recovery ? ServiceState::Recovering : ServiceState::Starting, node);
    service.state = ServiceState::Starting;
    alarm(service.vmid)
        .setAfter(startTime + m_world.chance.below(startJitter),
                  [this, vmid = service.vmid, node] { completeStart(vmid, node); });
}

// The node lost quorum, its rgmanager or a member during the start. A dead node's service is
// recovered after fencing. Otherwise the service is already stopped, or starts once it is allowed
// to.
void ResourceGroups::startInterrupted(Service &service, int node)
{
    const Node &where = m_world.node(node);
    if (where.stage != Stage::Up || where.hung)
        return;
    if (active(where))
        alarm(service.vmid).setAfter(recoverDelay, [this, vmid = service.vmid, node] {
            completeStart(vmid, node);
        });
    else
        set(service, ServiceState::Stopped, 0);
}

void ResourceGroups::completeStart(int vmid, int node)
{
    Service &service = *m_world.service(vmid);
    const Node &where = m_world.node(node);
    if (!where.running() || !mayStart(where)) {
        startInterrupted(service, node);
        return;
    }
    const bool started = m_guests.start(vmid, node);
    note(m_world, m_queue.now(),
         m_world.nameOf(node) + ": rgmanager: " + service.name()
             + (started ? " started" : " failed to start"));
    if (!started) {
        startFailed(service, node);
        return;
    }
    set(service, ServiceState::Started, node);
    service.failedAtRing = -1;
    service.triedOn = 0;
    service.lastOwner = service.lastOwner ? service.lastOwner : node;
}

bool ResourceGroups::disable(int vmid)
{
    Service *service = m_world.service(vmid);
    if (service)
        halt(*service, ServiceState::Disabled);
    return service != nullptr;
}

bool ResourceGroups::enable(int vmid, int node)
{
    Service *service = m_world.service(vmid);
    const int target = service && node == 0 ? chooseStartNode(*service) : node;
    if (!service || !target || !active(m_world.node(target))
        || mayStartOn(vmid, target).value_or(0))
        return false;
    service->failedAtRing = -1;
    if (service->state != ServiceState::Started)
        beginStart(*service, target, false);
    return true;
}

bool ResourceGroups::freeze(int vmid, bool frozen)
{
    Service *service = m_world.service(vmid);
    if (service)
        service->frozen = frozen;
    return service != nullptr;
}

bool ResourceGroups::mayMigrate(int vmid, int source, int target) const
{
    return mayStart(m_world.node(source)) && mayStart(m_world.node(target))
        && m_world.node(source).view.members.count(target)
        && m_guests.storageUsable(*m_world.guest(vmid), target);
}

bool ResourceGroups::migrate(int vmid, int target)
{
    Service *service = m_world.service(vmid);
    if (!service || service->state != ServiceState::Started || service->owner == target
        || !mayMigrate(vmid, service->owner, target))
        return false;
    const int source = service->owner;
    if (!moveGuest(vmid, target, [this, vmid, source, target](bool moved) {
            completeMigration(vmid, moved ? target : source);
        }))
        return false;
    service->state = ServiceState::Migrating;
    return true;
}

// After a failed migration the service stays on its owner. A service that was recovered meanwhile
// is not changed.
void ResourceGroups::completeMigration(int vmid, int owner)
{
    Service &service = *m_world.service(vmid);
    if (service.state == ServiceState::Migrating)
        set(service, ServiceState::Started, owner);
}

} // namespace Lab

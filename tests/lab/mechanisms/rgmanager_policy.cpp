// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "note.h"
#include "rgmanager.h"

#include <algorithm>

namespace Lab
{

namespace
{

constexpr Time restartDelay{1000};

bool isActiveServiceState(ServiceState state)
{
    return state == ServiceState::Started || state == ServiceState::Starting
        || state == ServiceState::Recovering || state == ServiceState::Migrating
        || state == ServiceState::Stopping;
}

} // namespace

// The configuration that rgmanager has loaded. Both nodes read the same file.
const ServiceConf &ResourceGroups::confOf(const Service &service) const
{
    static const ServiceConf none;
    for (const Node &node : m_world.nodes) {
        for (const ServiceConf &one : node.conf.services) {
            if (node.cman && one.vmid == service.vmid)
                return one;
        }
    }
    return none;
}

const FailoverDomain *ResourceGroups::domainOf(const Service &service) const
{
    const std::string &name = confOf(service).domain;
    for (const Node &node : m_world.nodes) {
        for (const FailoverDomain &one : node.conf.domains) {
            if (node.cman && !name.empty() && one.name == name)
                return &one;
        }
    }
    return nullptr;
}

// A restricted domain excludes other nodes. Any other domain is only a preference.
bool ResourceGroups::allowed(const Service &service, int node) const
{
    const FailoverDomain *domain = domainOf(service);
    return !domain || !domain->restricted || domain->nodes.count(m_world.nameOf(node));
}

// Lower is better: the node's rank in an ordered domain, equal ranks in an unordered one, and nodes
// outside the domain last. Source: rgmanager, fo_domain.c.
int ResourceGroups::priority(const Service &service, int node) const
{
    constexpr int outside = 1000;
    const FailoverDomain *domain = domainOf(service);
    if (!domain)
        return 0;
    const auto place = domain->nodes.find(m_world.nameOf(node));
    if (place == domain->nodes.end())
        return outside;
    return domain->ordered ? place->second : 1;
}

// An exclusive service shares its node with no other.
bool ResourceGroups::violatesExclusivity(const Service &service, int node) const
{
    return std::any_of(m_world.services.begin(), m_world.services.end(), [&](const Service &one) {
        return one.vmid != service.vmid && one.owner == node && isActiveServiceState(one.state)
            && (confOf(service).exclusive || confOf(one).exclusive);
    });
}

int ResourceGroups::chooseStartNode(const Service &service) const
{
    const int home = m_world.guest(service.vmid)->configNode;
    int chosen = 0;
    if (!m_leaving.empty() || m_guests.isEnding(service.vmid))
        return 0;
    for (int node : {home, World::peerOf(home)}) {
        const Node &where = m_world.node(node);
        if (!mayStart(where) || where.groupsLocked || !allowed(service, node)
            || violatesExclusivity(service, node) || service.triedOn == node)
            continue;
        if (!chosen || priority(service, node) < priority(service, chosen))
            chosen = node;
    }
    return chosen;
}

// The other node is tried at once. If both fail, the service waits for the next transition.
void ResourceGroups::startFailed(Service &service, int node)
{
    const bool first = service.triedOn == 0;
    service.triedOn = node;
    const int other = first ? chooseStartNode(service) : 0;
    if (other) {
        beginStart(service, other, true);
        return;
    }
    set(service, ServiceState::Stopped, 0);
    service.failedAtRing = m_world.ringSequence;
    service.triedOn = 0;
}

// pvevm's stop action: presses the power button, and kills the guest after 75 s. Source:
// pve-manager stable-3, bin/ocf/pvevm, and rgmanager 3.2.0, _svc_stop.
void ResourceGroups::halt(Service &service, ServiceState after, Halted then)
{
    alarm(service.vmid).clear();
    service.triedOn = 0;
    m_halts[service.vmid] = {after, std::move(then)};
    const bool runs = service.owner && runsOn(*m_world.guest(service.vmid), service.owner);
    if (!runs || service.stopFails) {
        finishHalt(service);
        return;
    }
    set(service, ServiceState::Stopping, service.owner);
    m_guests.shutDownWithTimeout(service.vmid, service.owner, agentLimit);
}

// A stop is complete when the guest has exited or, if its owner died, when the owner is fenced.
void ResourceGroups::reviewStopping(Service &service)
{
    const Node &owner = m_world.node(service.owner);
    const bool lives = owner.running() && owner.rgmanager;
    if (lives ? !runsOn(*m_world.guest(service.vmid), service.owner)
              : isLostAndFenced(service.owner))
        finishHalt(service);
}

void ResourceGroups::finishHalt(Service &service)
{
    const Halt done = m_halts[service.vmid];
    m_halts.erase(service.vmid);
    const bool refused = service.stopFails && service.owner;
    service.stopFails = false;
    if (refused)
        note(m_world, m_queue.now(), "rgmanager: stop of " + service.name() + " failed");
    if (refused || done.after == ServiceState::Disabled)
        service.restarts = 0;
    set(service, refused ? ServiceState::Failed : done.after, 0);
    if (done.then)
        done.then(!refused);
}

// Restarts count only if the limit and the expiry are set. Source: rgmanager, restart_counter.c.
bool ResourceGroups::restartsExceeded(Service &service, const ServiceConf &conf)
{
    if (conf.maxRestarts <= 0 || conf.restartExpire.count() <= 0)
        return false;
    auto &times = service.restartTimes;
    times.push_back(m_queue.now());
    times.erase(std::remove_if(times.begin(), times.end(),
                               [&](Time one) { return one + conf.restartExpire < m_queue.now(); }),
                times.end());
    return static_cast<int>(times.size()) > conf.maxRestarts;
}

// Called when the status check finds that the guest is not running.
void ResourceGroups::recover(Service &service)
{
    const ServiceConf conf = confOf(service);
    const int owner = service.owner;
    const bool relocates = conf.recovery == "relocate"
        || (conf.recovery == "restart" && restartsExceeded(service, conf));
    note(m_world, m_queue.now(),
         m_world.nameOf(owner) + ": rgmanager: status of " + service.name() + " failed");
    const bool ends = conf.recovery == "disable";
    halt(service, ends ? ServiceState::Disabled : ServiceState::Stopped,
         [this, vmid = service.vmid, owner, relocates, ends](bool stopped) {
             if (stopped && !ends)
                 restartOrRelocate(*m_world.service(vmid), owner, relocates);
         });
}

void ResourceGroups::restartOrRelocate(Service &service, int owner, bool relocates)
{
    const int other = World::peerOf(owner);
    const bool goes = relocates && mayStart(m_world.node(other)) && allowed(service, other)
        && !violatesExclusivity(service, other);
    service.restartTimes = goes ? std::vector<Time>() : service.restartTimes;
    service.restarts = goes ? 0 : service.restarts + 1;
    beginStart(service, goes ? other : owner, true);
}

// Runs once after each membership change. Unless nofailback is set, the service moves to a node
// that ranks higher in its domain, or back into the domain from outside.
void ResourceGroups::considerBetterNode(Service &service)
{
    const FailoverDomain *domain = domainOf(service);
    if (!domain || domain->nofailback || service.owner == 0)
        return;
    const int other = World::peerOf(service.owner);
    if (!mayStart(m_world.node(service.owner)) || !mayStart(m_world.node(other))
        || priority(service, other) >= priority(service, service.owner)
        || service.consideredAtRing == m_world.ringSequence)
        return;
    service.consideredAtRing = m_world.ringSequence;
    note(m_world, m_queue.now(),
         "rgmanager: migrating " + service.name() + " to better node " + m_world.nameOf(other));
    migrate(service.vmid, other);
}

std::optional<int> ResourceGroups::mayStartOn(int vmid, int target) const
{
    for (const Service &service : m_world.services) {
        if (service.vmid != vmid)
            continue;
        if (service.frozen)
            return GroupError::frozen;
        if (service.state == ServiceState::Failed)
            return GroupError::failure;
        if (target && !allowed(service, target))
            return GroupError::domain;
        if (target && violatesExclusivity(service, target))
            return GroupError::exclusive;
        if (target && m_world.node(target).groupsLocked)
            return GroupError::tryAgain;
        return std::nullopt;
    }
    return GroupError::noService;
}

bool ResourceGroups::stopUntilTransition(int vmid)
{
    Service *service = m_world.service(vmid);
    if (service)
        halt(*service, ServiceState::Stopped,
             [this, vmid](bool) { m_world.service(vmid)->failedAtRing = m_world.ringSequence; });
    return service != nullptr;
}

bool ResourceGroups::restart(int vmid)
{
    Service *service = m_world.service(vmid);
    const int owner = service ? service->owner : 0;
    if (!owner)
        return false;
    halt(*service, ServiceState::Stopped, [this, vmid, owner](bool stopped) {
        if (!stopped)
            return;
        set(*m_world.service(vmid), ServiceState::Recovering, owner);
        alarm(vmid).setAfter(
            restartDelay, [this, vmid, owner] { beginStart(*m_world.service(vmid), owner, true); });
    });
    return true;
}

bool ResourceGroups::relocate(int vmid, int target)
{
    Service *service = m_world.service(vmid);
    const int owner = service ? service->owner : 0;
    if (!owner)
        return false;
    halt(*service, ServiceState::Stopped, [this, vmid, owner, target](bool stopped) {
        if (stopped)
            beginStart(*m_world.service(vmid), target ? target : World::peerOf(owner), true);
    });
    return true;
}

// Adds the services in the file. A service that is no longer listed is stopped and removed.
void ResourceGroups::reconfigure(int id)
{
    const auto &wanted = m_world.node(id).conf.services;
    const auto named = [&](int vmid) {
        return std::any_of(wanted.begin(), wanted.end(),
                           [&](const ServiceConf &one) { return one.vmid == vmid; });
    };
    auto &services = m_world.services;
    for (const Service &service : services) {
        if (named(service.vmid))
            continue;
        m_halts.erase(service.vmid);
        if (service.owner)
            m_guests.shutDownWithTimeout(service.vmid, service.owner, agentLimit);
    }
    services.erase(std::remove_if(services.begin(), services.end(),
                                  [&](const Service &one) { return !named(one.vmid); }),
                   services.end());
    for (const ServiceConf &one : wanted) {
        if (m_world.service(one.vmid) || !m_world.guest(one.vmid))
            continue;
        // A running guest is adopted only by the rgmanager on its own node.
        const int running = hostOf(*m_world.guest(one.vmid));
        const int host = running && m_world.node(running).rgmanager ? running : 0;
        const ServiceState state = host ? ServiceState::Started
            : one.autostart             ? ServiceState::Stopped
                                        : ServiceState::Disabled;
        services.push_back({one.vmid, state, host, host});
    }
}

} // namespace Lab

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guesthost.h"
#include "world.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace Lab
{

// Simulates rgmanager. Each HA guest is started on one node, and is recovered only after its lost
// owner has been fenced. Without quorum, a node stops its services and recovers nothing.
class ResourceGroups
{
public:
    ResourceGroups(World &world, EventQueue &queue, GuestHost &guests);

    void start(int node);
    // Stops cleanly. The node's guests stop in parallel, and start elsewhere after rgmanager exits.
    void stop(int node);
    void forget(int node);
    bool disable(int vmid);
    bool enable(int vmid, int node = 0); // 0: the node with its configuration
    bool freeze(int vmid, bool frozen);
    bool migrate(int vmid, int target);
    void review();

    // Migrates a running guest as the agent does. `moved` gets the result. Returns false if the
    // migration cannot start.
    using Moved = std::function<void(bool moved)>;
    std::function<bool(int vmid, int target, Moved moved)> moveGuest;

    // Administrator requests, with the result codes of rgmanager 3.2.0. nullopt means that the
    // request is in progress, and the service's state will show the result.
    std::optional<int> mayStartOn(int vmid, int target) const; // target 0 means any node
    bool stopUntilTransition(int vmid); // clusvcadm -s
    bool restart(int vmid);
    bool relocate(int vmid, int target);
    // Adds and removes services after a configuration change.
    void reconfigure(int node);
    // Whether the service's failover domain allows it to run on that node.
    bool allowed(const Service &service, int node) const;

private:
    bool active(const Node &node) const;
    bool mayStart(const Node &node) const;
    bool mayMigrate(int vmid, int source, int target) const;
    void completeMigration(int vmid, int owner);
    void startInterrupted(Service &service, int node);
    int chooseStartNode(const Service &service) const;
    bool isLostAndFenced(int owner) const;
    void forgetStates();
    void reviewQuorum(Node &node);
    void stopOnQuorumLoss(int node);
    void reviewService(Service &service);
    void reviewStarted(Service &service);
    void set(Service &service, ServiceState state, int owner);
    void beginStart(Service &service, int node, bool recovery);
    void completeStart(int vmid, int node);
    void startFailed(Service &service, int node);
    // Stops the guest asynchronously and reports whether that succeeded.
    using Halted = std::function<void(bool stopped)>;
    void halt(Service &service, ServiceState after, Halted then = {});
    void finishHalt(Service &service);
    void reviewStopping(Service &service);
    void reviewLeaving(Node &node);
    void recover(Service &service);
    void restartOrRelocate(Service &service, int owner, bool relocates);
    void recoverFrom(Service &service);
    bool restartsExceeded(Service &service, const ServiceConf &conf);
    void considerBetterNode(Service &service);
    const ServiceConf &confOf(const Service &service) const;
    const FailoverDomain *domainOf(const Service &service) const;
    bool violatesExclusivity(const Service &service, int node) const;
    int priority(const Service &service, int node) const;
    Alarm &alarm(int vmid);

    // The timeout of pvevm's stop action, after which it kills the guest.
    static constexpr Time agentLimit{75000};

    World &m_world;
    EventQueue &m_queue;
    GuestHost &m_guests;
    struct Halt {
        ServiceState after = ServiceState::Stopped;
        Halted then;
    };

    std::map<int, std::unique_ptr<Alarm>> m_alarms;
    std::map<int, Halt> m_halts;
    std::set<int> m_leaving; // nodes whose rgmanager ends when its guests have stopped
    std::array<std::unique_ptr<Alarm>, 2> m_quorumLost;
};

const char *word(ServiceState state);

// rgmanager's error numbers. Source: rgmanager/include/resgroup.h.
namespace GroupError
{
constexpr int success = 0;
constexpr int failure = -1;
constexpr int aborted = -2;
constexpr int noService = -4;
constexpr int tryAgain = -6;
constexpr int dependency = -7;
constexpr int invalid = -8;
constexpr int quorum = -9;
constexpr int alreadyRunning = -10;
constexpr int frozen = -11;
constexpr int deadNode = -12;
constexpr int domain = -15;
constexpr int exclusive = -16;
constexpr int onOriginalOwner = -17;
} // namespace GroupError

} // namespace Lab

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/service.h"
#include "core/model/facts/uncheckedsetting.h"

#include <QDateTime>
#include <QList>
#include <QMap>
#include <QStringList>

#include <chrono>
#include <optional>

// The state of a Proxmox VE 4 to 9 cluster, from the files in /etc/pve. Each node has its own copy,
// which is not updated while the node lacks quorum.
namespace Core
{
struct PveMember {
    NodeName name;
    int id = 0;
    bool online = false;
    QString address; // empty if not reported yet
    friend bool operator==(const PveMember &, const PveMember &) = default;
};

// /etc/pve/.members
struct PveMembers {
    NodeName self; // the queried node
    QString cluster; // empty if the node is not in a cluster
    std::optional<int> configVersion; // the version of corosync.conf
    std::optional<bool> quorate;
    QList<PveMember> nodes; // by id
    friend bool operator==(const PveMembers &, const PveMembers &) = default;
};

enum class PveNodeState : quint8 {
    Unknown, // not reported
    Online,
    Maintenance,
    Absent, // Proxmox's "unknown": outside the quorate partition, but may still run guests
    Fence, // waiting until its watchdog is certain to have reset it
    Gone, // no longer a member
};
// PVE/HA/NodeStatus.pm
template <>
inline constexpr auto enumWords<PveNodeState> = std::array{"",        "online", "maintenance",
                                                           "unknown", "fence",  "gone"};
static_assert(enumWords<PveNodeState>.size() == size_t(PveNodeState::Gone) + 1);

struct PveHaNode {
    NodeName name;
    PveNodeState state = PveNodeState::Unknown;
    bool maintenanceRequested = false; // maintenance mode was requested; persists across reboots
    friend bool operator==(const PveHaNode &, const PveHaNode &) = default;
};

enum class PveServiceState : quint8 {
    Unknown,
    Stopped,
    RequestStop,
    RequestStart,
    Started,
    Fence,
    Recovery,
    Migrate,
    Relocate,
    Freeze,
    Error,
};
// PVE/HA/Manager.pm
template <>
inline constexpr auto enumWords<PveServiceState> = std::array{
    "",         "stopped", "request_stop", "request_start", "started", "fence",
    "recovery", "migrate", "relocate",     "freeze",        "error"};
static_assert(enumWords<PveServiceState>.size() == size_t(PveServiceState::Error) + 1);

struct PveHaService {
    ServiceName name; // "vm:100", "ct:200"
    PveServiceState state = PveServiceState::Unknown;
    NodeName node;
    NodeName target; // the target of a move, if any
    NodeName home; // the node that it returns to after maintenance, if any
    bool running = false; // as last reported by its node
    QList<NodeName> failedNodes; // where it failed to start
    QString moveId; // differs for each attempt to move it; empty if it is not moving
    friend bool operator==(const PveHaService &, const PveHaService &) = default;
};

enum class PveRuleKind : quint8 { Nodes, Apart, Together };

// An enabled HA rule (release 9) or an HA group (up to release 8).
struct PveHaRule {
    QString name;
    PveRuleKind kind = PveRuleKind::Nodes;
    QList<ServiceName> services;
    QMap<NodeName, int> priorities; // for kind Nodes; the highest priority is preferred
    bool strict = false; // for kind Nodes: the services run on no other node
    bool isGroup = false;
    bool avoidsNodes = false; // for kind Nodes: the rule prefers every node that it does not list

    // Returns nullopt for a node that the rule keeps its services away from.
    std::optional<int> priorityOf(const NodeName &node) const
    {
        if (priorities.contains(node) == avoidsNodes)
            return std::nullopt;
        return priorities.value(node);
    }
    friend bool operator==(const PveHaRule &, const PveHaRule &) = default;
};

// An entry of /etc/pve/ha/resources.cfg.
struct PveHaResource {
    ServiceName name;
    bool ignored = false;
    bool failback = true; // the manager moves it to a preferred node as soon as it can
    bool stopped = false; // the requested state is "stopped" or "disabled"
    bool isBalanced = true; // the load balancer may move it
    friend bool operator==(const PveHaResource &, const PveHaResource &) = default;
};

// /etc/pve/nodes/NODE/lrm_status, which pve-ha-lrm rewrites every few seconds while it has quorum.
struct PveLrm {
    NodeName node;
    QString state; // "wait_for_agent_lock", "active", "maintenance", "lost_agent_lock"
    QString mode; // "active", "maintenance", "disarm", "restart", "shutdown"
    std::optional<std::chrono::minutes> silentFor; // unset if the file is current
    friend bool operator==(const PveLrm &, const PveLrm &) = default;
};

// The policy for the HA guests of a node that shuts down or reboots (datacenter.cfg).
enum class PveShutdownPolicy : quint8 { Conditional, Freeze, Failover, Migrate };

// /etc/pve/ha/manager_status, written every ten seconds by the HA master, and the other files that
// the HA stack acts on.
struct PveHaStatus {
    NodeName coordinator; // the HA master; empty if there is none yet
    QDateTime at;
    bool disarmed = false; // fencing and recovery are disabled on request
    bool disarming = false; // disarming was requested, but not all nodes have complied yet
    bool old = false; // not written for 30 seconds, so the contents are stale
    // No guest is under HA, so the manager writes nothing. `old` is then never set.
    bool idle = false;
    QList<PveHaNode> nodes; // by name
    QList<PveHaService> services; // by name
    QList<PveHaRule> rules;
    QList<PveHaResource> resources;
    QList<PveLrm> lrms;
    PveShutdownPolicy shutdownPolicy = PveShutdownPolicy::Conditional;
    QStringList stoppedUnits; // HA daemons that are not running on the queried node
    QList<ServiceName> awaitingClusterStart; // listed by a whole-cluster stop that has not finished
    bool balancesLoad = false; // the manager migrates guests to a node with less load
    bool isFailbackPaused = false; // by Binôme; includes the load balancer
    UncheckedSettings unchecked = {};
    friend bool operator==(const PveHaStatus &, const PveHaStatus &) = default;
};

// A storage replication job, as reported by its source node
// (/var/lib/pve-manager/pve-replication-state.json).
struct PveReplicationRun {
    int guest = 0;
    NodeName target;
    std::optional<QDateTime> last; // the last successful run, if any
    int failures = 0; // failed attempts since the last success
    QString error; // the error of the last attempt; empty if it succeeded
    bool running = false;
    std::chrono::seconds duration{0}; // the duration of the last attempt
    QDateTime readAt; // by the node's clock and with its UTC offset; invalid if unknown
    // The start of the last attempt. Unset if there was none, or if a run was requested.
    std::optional<QDateTime> lastTry = {};
    QString cause = {}; // the first error in the job's log; empty if none was found

    QString reason() const; // for display: the cause, or else the error without its pipeline
    friend bool operator==(const PveReplicationRun &, const PveReplicationRun &) = default;
};
using PveReplicationRuns = QList<PveReplicationRun>;

// Converts to the status type shared by all stacks. A stale status yields no services.
HaStatus haStatusOf(const PveHaStatus &reported);

constexpr auto pveNodeState = stateFromName<PveNodeState>;
PveServiceState pveServiceState(QStringView word);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/eventqueue.h"

#include <array>
#include <cstdint>
#include <ctime>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace Lab::Office
{
// The data of a volume: how many writes it holds from each run of its guest.
using Writes = std::map<int, int>;

struct Snapshot {
    std::string name;
    std::uint64_t guid = 0; // the same on both nodes
    std::time_t created = 0;
    Writes writes;
};

struct Volume {
    int sizeGiB = 0;
    Writes writes;
    std::vector<Snapshot> snapshots; // oldest first
};

enum class Mirror { Whole, Degraded, Resilvering, Resilvered };

// rpool, a mirror of two disks.
struct Pool {
    int sizeGiB = 0;
    Mirror mirror = Mirror::Whole;
    Time replacedAt{0};
    bool suspended = false;
    bool full = false;
    std::map<std::string, Volume> volumes; // below rpool/data
    std::optional<std::map<std::string, Volume>> saved; // below rpool/data/binome-saved
};

inline constexpr auto userSnapshot = "before";

struct GuestConfig {
    int id = 0;
    std::string name;
    int node = 1;
    int memoryMiB = 1024;
    int cores = 1;
    std::vector<int> disksGiB;
    bool isContainer = false;
    bool onboot = true;
    bool hasBindMount = false;
    bool hasOptionalDevice = false;
    std::string lock;
    std::set<std::size_t> unreplicatedDisks; // replicate=0
    bool hasSnapshot = false; // a user's, named userSnapshot

    std::string sid() const; // "vm:100"
    std::string label() const; // "VM 100"
    std::vector<std::string> volumes() const;
    std::vector<std::string> replicatedVolumes() const;
};

// A line of replication.cfg. The target is the other node than `source`.
struct ReplicationJob {
    int source = 1;
    int minutes = 15;
    std::string comment;
    bool disabled = false;
    bool removed = false;
};

// An entry of the sender's state file.
struct JobState {
    std::time_t lastSync = 0;
    std::time_t lastTry = 0;
    int lastNode = 0;
    int failures = 0;
    int pid = 0; // remains after a crash
    Time duration{0};
    std::string error;
};

enum class HaRequest { Started, Stopped, Disabled };
enum class HaState {
    RequestStart,
    Started,
    RequestStop,
    Stopped,
    Migrate,
    Relocate,
    Freeze,
    Fence,
    Recovery,
    Error
};
enum class HaNodeState { Online, Maintenance, Unknown, Fence };
enum class LrmState { Waiting, Active, Maintenance, LostLock };
enum class LrmMode { Active, Maintenance, Restart, Shutdown, Disarm };
enum class Arming { Armed, Disarming, Disarmed };
enum class ShutdownPolicy { Conditional, Freeze, Failover, Migrate };

const char *word(HaRequest request);
const char *word(HaState state);
const char *word(HaNodeState state);
const char *word(LrmState state);
const char *word(LrmMode mode);
const char *word(ShutdownPolicy policy);

struct HaService {
    HaState state = HaState::Started;
    int node = 1;
    int uid = 0; // identifies the request to the node's LRM
    bool running = false;
    int maintenanceNode = 0;
    std::vector<int> failedNodes;
    std::optional<HaState> requestedMove;

    bool isMoving() const { return state == HaState::Migrate || state == HaState::Relocate; }
};

struct CrmCommand {
    enum class Kind { Migrate, Relocate, EnterMaintenance, LeaveMaintenance, Disarm, Arm };
    Kind kind = Kind::Arm;
    int node = 0;
    int guest = 0;
};

struct ManagerStatus {
    int master = 1;
    std::time_t written = 0;
    std::map<int, HaNodeState> nodes{{1, HaNodeState::Online}, {2, HaNodeState::Online}};
    std::set<int> maintenanceRequests;
    Arming arming = Arming::Armed;
    std::map<int, HaService> services;
};

struct LrmStatus {
    LrmState state = LrmState::Waiting;
    LrmMode mode = LrmMode::Active;
    std::time_t written = 0;
    std::map<int, bool> results; // by uid
};

struct ClusterLock {
    int owner = 0; // a process
    Time renewed{0};
};

// The content of /etc/pve.
struct SharedFiles {
    std::map<int, GuestConfig> guests;
    std::map<int, ReplicationJob> jobs; // by guest
    std::map<int, HaRequest> resources; // by guest
    std::map<int, int> preferredNodes; // by guest; each is a node affinity rule
    std::set<int> withoutFailback;
    std::optional<bool> balancer; // ha-auto-rebalance
    std::vector<CrmCommand> commands;
    ManagerStatus manager;
    std::map<int, LrmStatus> lrms;
    ClusterLock managerLock;
    std::map<int, ClusterLock> agentLocks;
    ShutdownPolicy policy = ShutdownPolicy::Conditional;
    std::string corosyncConf;
    std::optional<std::string> stoppedGuests; // Binôme's list during a cluster stop
    std::map<std::string, std::string> pauses; // Binôme's records of them, by path
};

struct HaDaemon {
    Time nextRound{0};
    bool stopping = false;
    std::optional<Time> watchdogFed;
};

struct Crm : HaDaemon {
    bool isMaster = false;
    std::map<int, Time> lastOnline;
    int unbalancedRounds = 0;
};

struct Lrm : HaDaemon {
    LrmStatus status;
    std::map<int, HaService> queued; // by guest
    std::set<int> working;
    std::set<int> retried;
    int idleRounds = 0;
    bool hasStopErrors = false;
};

// A condition that counts only after it has lasted.
struct Delayed {
    bool value = false;
    Time differsFor{0};
};

struct Corosync {
    std::string conf; // as loaded
    std::string qdeviceConf; // as at the start of corosync-qdevice
    bool seesPeer = false;
    bool hasVote = false;
    bool quorate = false;
    int expectedVotes = 3;
    int deviceVotes = 1;
    std::array<bool, 2> links{};
    std::array<int, 2> linkLosses{};
};

struct Process {
    int pid = 0;
    Time since{0};
    int run = 0; // the key of its Writes
    bool incoming = false; // it waits for a migration
};

struct Backup {
    std::string task;
    int pid = 0;
    std::deque<int> guests; // the first is being saved
    bool hasErrors = false;
};

// The part of a node that a reset erases.
struct Memory {
    std::map<std::string, int> units; // the running ones, with their processes
    bool shuttingDown = false;
    bool rebooting = false;
    bool corosyncHeld = false;
    std::set<std::string> routingRules;
    Corosync corosync;
    Crm crm;
    Lrm lrm;
    std::map<int, Process> guests;
    std::set<int> migrationLocks; // a replication takes this lock too
    std::set<int> heldGuests; // Binôme has that lock, for as long as their job is disabled
    std::set<int> cancelledMigrations;
    bool schedulerBusy = false;
    std::optional<Backup> backup;
    std::time_t backupsCheckedAt = 0;
};

struct JournalLine {
    std::time_t time = 0;
    int boot = 0;
    std::string program;
    std::string text;
    bool isWarning = false;
};

enum class Packages { Pending, HalfConfigured, Upgraded };

struct NodeState {
    Memory memory;
    std::optional<SharedFiles> staleFiles; // /etc/pve as it was when the node lost quorum
    Delayed atQuorumServer;
    int cpus = 0;
    Pool pool;
    std::map<int, JobState> jobs;
    std::map<int, std::time_t> backupLogTimes;
    Packages packages = Packages::Pending;
    int listRefreshes = 0;
    bool upgradeFails = false;
    std::set<int> failingStarts;
    std::deque<JournalLine> journal;
};

struct State {
    SharedFiles shared;
    std::array<NodeState, 2> nodes;
    Delayed nodesJoined;
    int favouredNode = 1; // gets the vote of the quorum server while the nodes are apart
    int ring = 9;
    int serial = 0;
    std::set<int> failingStops;

    // The truth, which no command prints.
    std::map<std::string, Writes> acknowledged; // by volume
    std::set<int> rolledBack; // started from a copy that lacked some of their writes
    std::set<int> ranTwice;
    std::map<int, int> starts; // by guest

    NodeState &node(int id) { return nodes.at(static_cast<std::size_t>(id - 1)); }
    const NodeState &node(int id) const { return nodes.at(static_cast<std::size_t>(id - 1)); }
    bool runsOn(int guest, int id) const;
    int hostOf(int guest) const; // 0 if it is down
    bool isReplicated(int guest) const; // its job works, and the other node has all its volumes
};
} // namespace Lab::Office

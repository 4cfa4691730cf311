// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "chance.h"
#include "drbdstate.h"
#include "eventqueue.h"
#include "fencesetup.h"

#include <array>
#include <cstdint>
#include <ctime>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace Lab
{

enum class Stage { Off, Booting, Up };
const char *word(Stage stage);
// How a machine that is down appears on the network: no response, or a closed port.
enum class Absence { Silent, Refused };
enum class WaitState { None, Quorum, Fencing };

struct Heuristic {
    std::string program;
    int score = 1;
    Time interval{2000};
    int tko = 1;
};

struct FailoverDomain {
    std::string name;
    bool ordered = false;
    bool restricted = false;
    bool nofailback = false;
    std::map<std::string, int> nodes; // the member nodes and their priorities; 0 means no priority
};

struct ServiceConf {
    int vmid = 0;
    bool autostart = true;
    bool exclusive = false;
    std::string domain;
    std::string recovery = "restart";
    int maxRestarts = 0; // 0: unlimited
    Time restartExpire{0};
};

// The cluster configuration. In World, it is the source of the file in /etc/pve, unless that file
// was written by hand. In Node, it is the configuration that the node's daemons have loaded.
struct Settings {
    std::string clusterName = "pve-ha";
    int configVersion = 5;
    int expectedVotes = 3;
    bool twoNode = false;
    Time token{54000};
    // How long cman waits for qdiskd before it drops the disk's votes. 0 means the token timeout,
    // the default of cman 3.2.0.
    Time quorumDevPoll{0};
    Time qdiskInterval{1000};
    int qdiskTko = 10;
    int qdiskTkoUp = 3;
    int qdiskVotes = 1;
    bool masterWins = false;
    bool qdisk = true; // there is a <quorumd>
    int masterWait = 5;
    bool allowKill = false;
    int minScore = 0; // 0: half of the total score plus one
    std::vector<Heuristic> heuristics;
    std::string qdiskPath; // the device when there is no label
    std::array<int, 2> nodeVotes{1, 1};
    bool hasManager = true; // there is an <rm>
    std::vector<FailoverDomain> domains;
    std::vector<ServiceConf> services{{100}, {101}, {102}};
    std::string qdiskLabel = "pve_quorum";
    std::string qdiskDevice = "/dev/block/8:33";
    Time postJoinDelay{6000};
    Time postFailDelay{0};
    std::string fenceAction; // empty: the agent's own default, reboot
    std::optional<FenceSetup> fencing; // nullopt: bmcFencing()
    Time bootTime{60000};
    Time guestBootTime{25000};
    bool lvmFilter = true; // hides the disks below DRBD from LVM
    int drbdPrefix = 83; // which release's kernel lines: 80, 83, 84 or 90
    Time guestShutdownTime{8000};
    bool fenceJoin = true; // FENCE_JOIN="yes" in /etc/default/redhat-cluster-pve
    int migrationKiBps = 112640; // the bandwidth available to a migration
};

// One node's cman record of another node.
struct MemberRecord {
    int incarnation = 0;
    Time joined{0};
    // The peer's cmanStart when it was lost. If it returns with the same value, it has kept its
    // state and may not rejoin.
    int lostStart = -1;
};

struct ClusterView {
    std::set<int> members;
    std::map<int, MemberRecord> records;
    bool qdiskKnown = false; // the quorum disk is known to cman
    bool qdiskMember = false; // the quorum disk is a member, even with no votes
    int qdiskVotes = 0; // with master_wins, 0 except on the master
    Time qdiskJoined{0};
    int totalVotes = 0;
    int expectedVotes = 3; // the maximum among the members
    int quorum = 0;
    bool quorate = false;
    int generation = 0;
    int configVersion = 5;
    // The node joined its peer with an older configuration, and ignores the peer until cman
    // restarts.
    bool rejectsPeer = false;
};

struct FenceRecord {
    int master = 0;
    std::string how = "none";
    Time when{0};
};

struct FenceDomain {
    bool joined = false;
    std::set<int> members;
    std::set<int> victims;
    int victimNow = 0; // the current victim, from the first attempt until it is fenced
    std::map<int, FenceRecord> last;
    std::map<int, Time> added; // when each member joined
    std::map<int, Time> external; // when another program fenced each node
    bool overrideOpen = false; // the pipe for fence_ack_manual exists
    std::string typed; // input for the override pipe, written as soon as it opens
    std::vector<std::pair<Time, std::string>> dump; // fenced's own log
};

struct Bmc {
    std::string address;
    int port = 623;
    std::string login = "binome";
    std::string password;
    std::string level = "operator"; // privilege of the cluster's user
    bool powered = true;
    std::string otherAddress; // if set, replaces `address` and makes the BMC unreachable
};

// A Proxmox VE task. `qm` and the web interface run long operations as tasks.
struct NodeTask {
    std::string name; // its UPID
    int boots = 0; // Node::boots when it began
    Time ended{-1}; // negative: still running
    std::string status;
    bool archived = false; // listed in the index
};

// A session of open-iscsi: the kernel keeps it, in recovery, while the path is cut.
struct IscsiSession {
    bool loggedIn = true;
    int number = 1;
    Time pathLost{-1}; // negative while the path is up
};

// The parts of a node that setup changes. The defaults are those of a finished cluster.
struct Installation {
    std::set<std::string> missingPrograms;
    bool clustered = true; // it has a cluster.conf
    bool wiped = false; // a new system with a new host key, and without the cluster's files
    bool ipmiDriver = false; // the driver was loaded since the last boot
    bool iscsiAtBoot = true;
    std::string savedDrbdAddress; // in /etc/network/interfaces; read on a bare cluster only
    std::vector<std::pair<std::string, std::uint64_t>> partitions; // of /dev/sdb: name and KiB
};

struct Node {
    std::string name;
    int id = 0;
    std::string address;
    std::string drbdAddress;
    std::string mac;
    std::string drbdMac;

    bool mains = true;
    Stage stage = Stage::Up;
    Absence absence = Absence::Silent;
    bool hung = false; // no process runs, but the kernel still accepts connections
    bool sshdHung = false; // only sshd is hung
    Time upSince{0};
    int boots = 1;
    std::string kernel = "2.6.32-26-pve";
    std::set<std::string> linksDown; // interfaces that were taken down there, until the next boot
    int memoryMiB = 32768; // memory available to guests
    Bmc bmc;
    Installation installed;

    bool cman = false;
    int cmanStart = 0; // counts the starts of cman
    Time cmanSince{0};
    bool qdiskd = false;
    int qdiskdStart = 0; // counts the starts of qdiskd
    bool fenced = false;
    bool rgmanager = false;
    bool drbdLoaded = false;
    bool drbd84 = false; // 8.4 instead of 8.3: the version line and drbdadm differ
    bool drbdConfBroken = false; // drbdadm cannot parse its files; running resources are unaffected
    bool waitsForPeer = false; // in DRBD's init script, before cman
    ClusterView view;
    FenceDomain fence;
    Settings conf; // as loaded by cman, fenced and rgmanager
    Settings qdiskConf; // as read by qdiskd at startup
    std::optional<std::string> localConf; // /etc/cluster/cluster.conf, if it differs
    std::string cmanError; // why cman did not start
    std::string qdiskError; // why qdiskd did not start
    bool groupsLocked = false; // clusvcadm -l: this rgmanager starts nothing
    std::set<std::string> failing; // heuristic programs that fail
    int confSeen = 0; // the last World::confSerial that its pmxcfs received
    IscsiSession iscsi;

    Time clockSkew{0}; // offset of the node's wall clock
    Time diskDelay{0}; // disk latency added to each command
    bool rootFull = false; // / is full, so writes to it fail
    // Written only by nodelog: the files below the root, the kernel's ring buffer, and the PIDs.
    std::map<std::string, std::string> logs;
    std::deque<NodeTask> tasks;
    std::deque<std::string> kernelRing;
    int kernelLines = 0;
    std::map<std::string, int> processes;

    bool running() const { return stage == Stage::Up && !hung; }
};

struct QuorumServer {
    std::string name = "quorum";
    std::string address;
    bool mains = true;
    Stage stage = Stage::Up;
    Absence absence = Absence::Silent;
    bool hung = false;
    bool sshdHung = false;
    bool tgtd = true;
    std::string target = "iqn.2013-10.local.quorum:pve_quorum"; // empty if none is exported
    std::string backingStore = "/dev/vg_system/pve_quorum";
    std::set<std::string> missingPrograms;
    Time upSince{0};

    bool running() const { return stage == Stage::Up && !hung; }
};

enum class GuestState { Stopped, Booting, Running, Paused, IoError };
const char *word(GuestState state);

struct GuestInstance {
    GuestState state = GuestState::Stopped;
    int pid = 0;
    Time since{0};
};

struct GuestDisk {
    std::string resource;
    std::string volume; // "vm-100-disk-1"
    int sizeGiB = 8; // as the guest's configuration states it
};

struct Guest {
    int vmid = 0;
    std::string name;
    int homeNode = 1;
    std::vector<GuestDisk> disks; // the boot disk first
    bool onboot = true;
    int memoryMiB = 1024;
    int writeKiBps = 64; // write rate to each disk while the guest runs
    int dirtyKiBps = 2048; // rate at which the running guest dirties its memory
    int configNode = 1; // the node whose /etc/pve folder has its file
    std::string lock; // the lock in that file
    std::map<int, GuestInstance> on;
    // Idle processes by node, which await an incoming migration or were left behind by one.
    std::map<int, int> waiting;
    int life = 0; // number of times the guest was started
    Time silentUntil{0}; // end of the migration downtime

    bool hasDiskOn(const std::string &resource) const;
};

enum class MigrationEnd { Running, Moved, Aborted, Problems };

// The last task of `qm migrate` for a guest.
struct Migration {
    int vmid = 0;
    int source = 0;
    int target = 0;
    bool online = true;
    Time started{0};
    std::vector<std::string> log; // the lines it has written
    MigrationEnd end = MigrationEnd::Running;
    std::string task; // its UPID
};

enum class ServiceState {
    Stopped = 110,
    Starting,
    Started,
    Stopping,
    Failed,
    Uninitialized,
    Checking,
    Recoverable,
    Recovering,
    Disabled,
    Migrating
};

struct Service {
    int vmid = 0;
    ServiceState state = ServiceState::Stopped;
    int owner = 0; // 0 if there is no owner
    int lastOwner = 0;
    int restarts = 0;
    bool frozen = false;
    Time transition{0};
    int failedAtRing = -1; // could not start; tried again after the next membership change
    int triedOn = 0; // the node where the start failed in this round
    std::vector<Time> restartTimes;
    bool stopFails = false; // the next stop fails and leaves the service failed
    int consideredAtRing = -1; // last check for a preferred node

    std::string name() const { return "pvevm:" + std::to_string(vmid); }
};

// The complete simulated state. Mechanisms change it and renderers print it; it is stored nowhere
// else.
struct World {
    bool bare = false; // started as a bare cluster; see bareworld.h
    Settings settings;
    std::string committed; // hand-written /etc/pve/cluster.conf; if empty, it is generated
    std::optional<std::string> pending; // /etc/pve/cluster.conf.new
    std::vector<std::string> diskLabels{"pve_quorum"}; // the labels on the shared disks
    int confSerial = 0; // counts the changes of /etc/pve/cluster.conf
    std::array<Node, 2> nodes;
    QuorumServer quorum;
    std::set<std::string> cut; // links that are down
    std::map<std::string, Time> linkDelay;
    std::vector<Resource> resources;
    std::vector<Guest> guests;
    std::vector<Service> services;
    std::map<int, Migration> migrations;
    int qdiskMaster = 0;
    int ringSequence = 8;
    // The age of the last token at the moment the nodes lose contact. corosync holds an idle token
    // for up to a fifth of its timeout.
    Time tokenAge{0};
    int nextPid = 2210;
    int vmlistVersion = 4;
    int membersVersion = 6;
    std::vector<std::string> log;
    std::uint64_t noted = 0; // total number of lines logged
    Chance chance;

    // The wall-clock time at virtual time zero, and the speed of virtual time. They are used only
    // to print dates.
    std::time_t wallStart = 0;
    int speed = 1;

    Node &node(int id) { return nodes.at(static_cast<std::size_t>(id - 1)); }
    const Node &node(int id) const { return nodes.at(static_cast<std::size_t>(id - 1)); }
    static int peerOf(int id) { return 3 - id; }
    Node *nodeNamed(const std::string &name);
    Guest *guest(int vmid);
    const Guest *guest(int vmid) const;
    Service *service(int vmid);
    Resource *resource(const std::string &name);
    const Resource *resource(const std::string &name) const;
    std::time_t wall(Time virtualTime) const;
    // The wall-clock time on that node, whose clock may be skewed. Node 0 is the quorum server.
    std::time_t wallOn(int node, Time virtualTime) const;
    std::string nameOf(int nodeId) const;
};

// Returns a healthy two-node cluster: dual-primary, with a quorum disk, and each guest on its usual
// node. The addresses are in the lab's network "127.x.y".
World healthyWorld(const std::string &network);

// The state of the network paths. A machine that is off never responds, whatever its links.
bool linkUp(const World &world, const std::string &link);
bool isLink(const std::string &link);
bool clusterPath(const World &world); // totem, between the two nodes
bool drbdPath(const World &world);
// The initiator reaches the target, and the target is running.
bool iscsiPath(const World &world, int node);
bool bmcPath(const World &world, int observer, int victim);
bool sshPath(const World &world, const std::string &machine);

} // namespace Lab

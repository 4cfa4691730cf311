// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/observed.h"
#include "core/model/facts/cibversions.h"
#include "core/model/facts/clusterconfig.h"
#include "core/model/facts/corosync.h"
#include "core/model/facts/drbd.h"
#include "core/model/facts/drbdconfig.h"
#include "core/model/facts/drbdlog.h"
#include "core/model/facts/filesystem.h"
#include "core/model/facts/guestneed.h"
#include "core/model/facts/guesttask.h"
#include "core/model/facts/hostsettings.h"
#include "core/model/facts/job.h"
#include "core/model/facts/linkstats.h"
#include "core/model/facts/nodeconfiguration.h"
#include "core/model/facts/nodestorage.h"
#include "core/model/facts/pacemakerconfig.h"
#include "core/model/facts/pacemakerfencer.h"
#include "core/model/facts/pacemakersimulation.h"
#include "core/model/facts/powerorder.h"
#include "core/model/facts/proxmoxve.h"
#include "core/model/facts/pvehistory.h"
#include "core/model/facts/pvemodes.h"
#include "core/model/facts/repairrecord.h"
#include "core/model/facts/sbd.h"
#include "core/model/facts/service.h"
#include "core/model/facts/smartstatus.h"
#include "core/model/facts/splitpolicy.h"
#include "core/model/facts/startupsettings.h"
#include "core/model/facts/storage.h"
#include "core/model/facts/vm.h"
#include "core/model/facts/zfs.h"

namespace Core
{
enum class MachineKind : quint8 { Node, QuorumServer };
enum class PowerState : quint8 { Unknown, Off, On, Cycling };

// The state of our connection to a machine. Silent and Lost say nothing about the machine itself.
enum class ContactState : quint8 {
    NeverTried,
    Connecting,
    Connected,
    Silent, // connected, but no data for longer than expected
    Lost, // the connection ended; reconnecting with back-off
    NeedsAnswer, // waiting for the user: host key or password
    Refused, // login refused or host key changed; no automatic retry
};
struct Contact {
    ContactState state = ContactState::NeverTried;
    // The time of the last byte for Silent and Lost, otherwise of the state change (UTC).
    std::optional<QDateTime> since;
    std::optional<Error> error; // the reason for Lost, Refused or Silent
    friend bool operator==(const Contact &, const Contact &) = default;
};

enum class MemberState : quint8 {
    Unknown,
    Joining,
    Member,
    Leaving,
    NotInCluster,
    Dead,
    Disallowed
};
template <>
inline constexpr auto enumWords<MemberState> = std::array{
    "Unknown", "Joining", "Cluster-Member", "Leaving", "Not-in-Cluster", "Dead", "Disallowed"};
static_assert(enumWords<MemberState>.size() == size_t(MemberState::Disallowed) + 1);
// An entry in the queried node's member list.
struct Member {
    NodeName name;
    int id = 0; // 0 is the quorum disk
    MemberState state = MemberState::Unknown;
    int incarnation = 0; // -1 if not reported by this release
    QString joined; // the join time as printed; empty if the node has not joined
    friend bool operator==(const Member &, const Member &) = default;
};

// Quorum as the queried machine counts it. It is kept per observer, because a disagreement between
// nodes is significant.
struct QuorumState {
    QString clusterName;
    MemberState membership = MemberState::Unknown;
    int nodeId = 0;
    NodeName nodeName;
    bool quorate = false;
    int memberCount = 0;
    int expectedVotes = 0;
    int totalVotes = 0;
    int quorum = 0; // votes needed
    std::optional<int> nodeVotes; // not reported by old tools
    std::optional<int> quorumDeviceVotes; // absent while the quorum disk is not a member
    int configVersion = 0; // the version that is running
    QStringList flags;
    QStringList nodeAddresses; // own addresses on the cluster network
    friend bool operator==(const QuorumState &, const QuorumState &) = default;
};

enum class FenceWait : quint8 { Unknown, None, Quorum, Messages, Fencing };
// The names that fence_tool prints.
template <>
inline constexpr auto enumWords<FenceWait> = std::array{"unknown", "none", "quorum", "messages",
                                                        "fencing"};
static_assert(enumWords<FenceWait>.size() == size_t(FenceWait::Fencing) + 1);

// A node's exit from the fence domain.
struct FenceDeparture {
    int nodeId = 0;
    QDateTime at; // UTC, by the clock of the reporting machine
    bool wasRequested = false; // false: the node or its fence daemon failed
    friend bool operator==(const FenceDeparture &, const FenceDeparture &) = default;
};

// The output of `fence_tool ls` on one machine. Exit status 1 without output is an error, not an
// empty domain.
struct FenceDomain {
    int memberCount = 0;
    int victimCount = 0;
    int victimNow = 0; // node id; 0 if there is none
    int masterId = 0;
    FenceWait wait = FenceWait::Unknown;
    QList<int> members; // node ids
    std::optional<FenceDeparture> lastDeparture = {}; // queried only by a member that is alone
    friend bool operator==(const FenceDomain &, const FenceDomain &) = default;
};

// cluster.conf on one machine: the file's checksum and version; the running version is in
// QuorumState.
struct ConfigFile {
    QByteArray sha256; // lower-case hex of /etc/pve/cluster.conf
    friend bool operator==(const ConfigFile &, const ConfigFile &) = default;
};

struct NetInterface {
    QString name;
    // Unset if the interface is administratively down, as the kernel then does not report it.
    std::optional<bool> carrier;
    QStringList addresses; // without prefix length
    std::optional<int> speedMbit;
    quint64 rxBytes = 0;
    quint64 txBytes = 0;
    QString bondMode; // the kernel's name, "active-backup"; empty if not a bond
    QStringList bridges; // for a bond: the bridges it belongs to, directly or by VLAN
    friend bool operator==(const NetInterface &, const NetInterface &) = default;
};
using NetInterfaces = QList<NetInterface>;

struct Uptime {
    std::chrono::seconds up{0};
    friend bool operator==(const Uptime &, const Uptime &) = default;
};

struct VolumeGroup {
    QString name;
    Bytes size;
    Bytes free;
    QString attributes;
    quint64 seqno = 0;
    friend bool operator==(const VolumeGroup &, const VolumeGroup &) = default;
};
struct PhysicalVolume {
    QString device;
    QString group;
    Bytes size;
    Bytes free;
    QString attributes;
    friend bool operator==(const PhysicalVolume &, const PhysicalVolume &) = default;
};
using VolumeGroups = QList<VolumeGroup>;
using PhysicalVolumes = QList<PhysicalVolume>;

struct IscsiSession {
    QString transport; // "tcp"
    int id = 0;
    QString portal; // address:port
    int group = 0;
    QString target; // IQN
    friend bool operator==(const IscsiSession &, const IscsiSession &) = default;
};
using IscsiSessions = QList<IscsiSession>;

struct IscsiTarget {
    int id = 0;
    QString name; // IQN
    QString state; // "ready"
    QStringList backingStores; // paths; omits the controller LUN, which has none
    QStringList initiators; // addresses connected now
    QStringList acl;
    friend bool operator==(const IscsiTarget &, const IscsiTarget &) = default;
};
using IscsiTargets = QList<IscsiTarget>;

// A BMC's state as one observer read it. Connection errors are in Observed::error.
struct BmcState {
    PowerState power = PowerState::Unknown;
    friend bool operator==(const BmcState &, const BmcState &) = default;
};

using Members = QList<Member>;

// The user-defined names of the power supplies and switches that a machine is connected to; empty
// if not specified. A machine with two survives the loss of one.
struct PartConnections {
    QStringList supplies;
    QStringList switches;
    QStringList bmcSupplies; // empty means the same supplies as the machine
    QStringList bmcSwitches;
    friend bool operator==(const PartConnections &, const PartConnections &) = default;
};

struct BmcEndpoint {
    QString host; // empty if unknown
    std::optional<int> port;
    bool isRedfish = false;
    friend bool operator==(const BmcEndpoint &, const BmcEndpoint &) = default;
};

// Everything that one machine reports about itself and the cluster, and its BMC's state by
// observer.
struct Machine {
    // Defined once, because each of them instantiates thousands of templates.
    Machine();
    Machine(const Machine &other);
    Machine(Machine &&other) noexcept;
    Machine &operator=(const Machine &other);
    Machine &operator=(Machine &&other) noexcept;
    ~Machine();
    bool operator==(const Machine &other) const;

    NodeName name;
    MachineKind kind = MachineKind::Node;
    QString address;
    PartConnections on;
    BmcEndpoint bmcEndpoint; // from the profile
    Contact contact;
    QStringList providers; // ids of the detected providers; empty until detection
    Observed<QuorumState> quorum;
    Observed<Members> members;
    Observed<HaStatus> ha;
    Observed<CorosyncQuorum> corosync; // source of `quorum`
    Observed<CorosyncLinks> corosyncLinks;
    Observed<CorosyncLinkStats> corosyncLinkStats;
    Observed<CorosyncDepartures> corosyncDepartures;
    Observed<CorosyncVersions> corosyncVersions; // source of the version in `quorum`
    Observed<QnetdClusters> qnetd; // only on the quorum server
    Observed<PveHaStatus> pveHa; // source of `ha`
    Observed<PveTasks> pveTasks;
    Observed<PveHaMessages> pveHaMessages;
    Observed<PveBackups> pveBackups;
    Observed<PveBackupJobs> pveBackupJobs;
    Observed<PveModeChanges> pveModes;
    Observed<PveReplicationRuns> pveReplicationRuns;
    Observed<ZfsPools> zfsPools;
    Observed<ZfsPoolReports> zfsReports; // empty while a pool is suspended
    Observed<ZfsReplicas> zfsReplicas; // from 1.0's probe, only while a node is offline
    Observed<ZfsVolumes> zfsVolumes; // not reported by that probe
    Observed<PacemakerStatus> pacemaker; // source of `ha`
    Observed<PacemakerConfig> pacemakerConfig;
    Observed<PacemakerPins> pacemakerPins;
    Observed<PacemakerPredictions> pacemakerPredictions;
    // The predictions are based on `pacemaker`; derived by applied().
    bool pacemakerPredictionsCurrent = false;
    Observed<PacemakerFencer> pacemakerFencer;
    Observed<CibVersions> cibVersions;
    Observed<FenceDomain> fenceDomain;
    Observed<ConfigFile> configFile;
    Observed<ClusterConfig> configuration; // parsed from the machine's own configuration file
    Observed<QList<StartupSettings>> startupSettings;
    Observed<DrbdStatus> drbd;
    Observed<DrbdNames> drbdNames;
    Observed<DrbdConfig> drbdConfig;
    Observed<DrbdGenerations> drbdGenerations;
    Observed<DrbdLog> drbdLog;
    Observed<SplitPolicies> splitPolicies;
    Observed<RepairRecords> repairRecords;
    Observed<NodeJobs> jobs;
    Observed<FileSystems> fileSystems;
    Observed<GuestTasks> guestTasks;
    Observed<QList<Vm>> vms;
    Observed<VmPlacements> placements;
    Observed<BootGuests> bootGuests;
    Observed<RunningGuests> running;
    Observed<QemuStates> qemuStates;
    Observed<PveUsage> pveUsage;
    Observed<Hypervisor> hypervisor;
    Observed<GuestNeeds> guestNeeds;
    Observed<GuestStorage> guestStorage;
    Observed<Capacity> capacity;
    Observed<NetInterfaces> interfaces;
    Observed<Uptime> uptime;
    Observed<VolumeGroups> volumeGroups;
    Observed<PhysicalVolumes> physicalVolumes;
    Observed<LogicalVolumes> logicalVolumes;
    Observed<IscsiSessions> iscsiSessions;
    Observed<IscsiTargets> iscsiTargets;
    Observed<HostSettings> hostSettings;
    Observed<SmartStatus> smart;
    Observed<NodeStorage> nodeStorage;
    Observed<NodeConfiguration> nodeConfiguration;
    Observed<SbdStatus> sbd;
    Views<BmcState> bmc; // this machine's BMC, by observer
    std::optional<PowerRequest> order; // kept until the machine responds again
    QMap<int, double> moves; // outgoing migrations started by this console, by guest: 0 to 1
};

// The output lines in which the machine reports its side of the resource.
EvidenceRef evidenceOf(const Machine &machine, const DrbdResource &side);

// The machine properties that a provider needs to build its probes.
struct MachineContext {
    NodeName name;
    MachineKind kind = MachineKind::Node;
    QString rootPrefix; // prepended to absolute paths; empty on a real machine
};
} // namespace Core

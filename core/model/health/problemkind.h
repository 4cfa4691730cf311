// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace Core
{
// One value for each code. problemtypes.cpp declares their properties.
enum class ProblemKind : quint8 {
    // The banner shows the first of the most severe kinds, and the first kind that applies explains
    // a problem.
    RunsTwice,
    PowerFailure,
    QuorumLost,
    FencingFails, // the lost node cannot be fenced, so no guest restarts
    FenceLoop,
    Fencing, // in progress
    SplitBrain,
    Diverging, // both sides write without a replication link
    GuestFailed, // its HA manager gave up
    GuestsStarting, // after a node was fenced or left cleanly
    QuorumForced, // forced by an administrator
    NetworkLost, // the node is still a member through another link
    NodeSilent, // the cluster may not have noticed yet
    NodeLost,
    SwitchedOff, // powered off by a user of this console
    RepairUnfinished,
    SavedCopy,
    NewerWrites, // left on the old node by a failover to a ZFS replica
    JobUnfinished,

    NodeUnreachable, // unreachable from this computer only
    ClusterUnreachable,
    MachineUnreadable, // it accepts the login, but cannot be queried
    NodesSeparated,
    QuorumServerLost,
    NodeMaintenance,
    ClusterMaintenance,
    ClusterStopped,

    GuestDown,
    GuestPaused,
    GuestBlocked, // the guest's pool accepts no writes
    GuestFrozen,
    GuestUnknown,
    GuestRestarted,
    ResourceFailed,
    ResourceStopped,
    IoSuspended,
    ServiceUnknown,

    DiskLost,
    ReplicationInterrupted,
    Resync,
    OutOfSync,
    SingleCopy,
    NoTiebreaker,
    DataUnknown,
    RepairUnreadable,
    KeptChanged, // a repair has changed the side that it kept
    AutoDiscard,

    // The replicas, then the pools, each from worst to best.
    ReplicaOnlyCopy,
    ReplicaFailing,
    ReplicaMissing,
    ReplicaDiverged,
    ReplicaBehind,
    ReplicaOverdue,
    ReplicaDisabled,
    ReplicaFirstRun,
    ReplicaUnknown,
    PoolUnavailable,
    PoolFull,
    PoolNotImported,
    PoolCorrupted,
    PoolDegraded,
    PoolNearlyFull,
    PoolDiskErrors,
    PoolResilvering,
    PoolUnknown,

    DiskFailing, // according to its SMART status
    DiskUnchecked,
    DiskMissing, // its controller no longer lists it
    RaidUnchecked, // a hardware array
    SystemDiskFull,
    SystemDiskReadOnly,
    StorageNearlyFull,
    StorageFull,
    StorageInactive,
    ThinPoolFailed,
    RaidDegraded,
    StorageUnchecked,
    RedundancyUnchecked, // Ceph, multipath or a database replicates by itself
    BackupFailed,
    BackupOverdue,
    NoBackupJob,
    BackupUnchecked,

    GuestCannotFailOver,
    NoFailover,
    NoHaGuest,
    FailoverUnknown,
    SettingUnchecked,
    DesignRisk,
    OptionalDevice, // the guest would fail over without it
    MixedReleases,
    RestartPending,
    FailoverUntested,
    JobUnreadable,
    JobsUnknown,
    QuorumNodeEligible, // HA may place guests on a third node that should only vote

    // The results of the other checks.
    ConfigurationWarning,
    SetupFailed,
    NoWatcher,
    NodeHeld,
    SavedWrites,
    DiskUnbootable,
    NodesDiffer,
    PackagesDiffer,
    LoggedFault,
    SbdDeviceUnreadable,
    LinkDown,
    LinkFlapping,
    CorosyncConfBroken,
    CorosyncConfMissed,
    HalfJoined,
    NoThirdVote,
    QuorumServiceFailed,
    ConfigurationsDiffer,
    FencePathBroken,
    FencingDisabled,
    FenceDeviceFailed,
    LastFencingFailed,
    HaServicesDown,
    FailbackPaused,
    MoveFailing,
    GuestTaskFailed,
    HandlerMissing,
    DiskOpenElsewhere,
    SectorSizeUnsuitable,
    UnsafeProtocol,
    ManualFencing,
    NoDrbdFencing,
    DiscardingPolicy,
    EndlessBootWait,
    OneResourceForBothNodes,
    DrbdSettingsDiffer,
    CorosyncConfNotLoaded,
    SlowQuorumPoll,
    NoPerl,
    HandlerRace,
    HandlerTooOld,
    LeasedAddress,
    InterfaceShadowed,
    LibvirtStopsGuests,
    UnattendedUpgrades,
    FailureRecorded,
    FailedAction,
    FailCountReached,
    DrbdConstraint,
    BanLeft,
    PinLeft,
    ClusterFilesUnreadable,
    StopUnfinished,

    None
};

constexpr bool isReplicaProblem(ProblemKind kind)
{
    return kind >= ProblemKind::ReplicaOnlyCopy && kind <= ProblemKind::ReplicaUnknown;
}

constexpr bool isPoolProblem(ProblemKind kind)
{
    return kind >= ProblemKind::PoolUnavailable && kind <= ProblemKind::PoolUnknown;
}

constexpr bool isCheckResult(ProblemKind kind)
{
    return kind >= ProblemKind::ConfigurationWarning;
}

// The node is out of the cluster, or may be about to be.
constexpr bool isNodeProblem(ProblemKind kind)
{
    using enum ProblemKind;
    return kind == FencingFails || kind == Fencing || kind == GuestsStarting || kind == NodeSilent
        || kind == NodeLost || kind == SwitchedOff;
}

constexpr bool isFailoverProblem(ProblemKind kind)
{
    return kind >= ProblemKind::GuestCannotFailOver && kind <= ProblemKind::FailoverUnknown;
}
} // namespace Core

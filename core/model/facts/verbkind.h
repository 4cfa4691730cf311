// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace Core
{
// The actions that can be requested. core/plan/verbs.h declares their arguments and properties.
enum class VerbKind : quint8 {
    Fence,
    PowerOn,
    PowerOff,
    PowerCycle, // powers off briefly, then on
    PowerReset, // a hard reset, without cutting the power
    PowerSoft, // the BMC asks the operating system to shut down
    Identify, // lights the chassis LED
    Migrate, // live-migrates a running guest to `target`
    EmptyNode, // migrates every guest running on `node`, one at a time
    // A node's cluster services and operating system
    Maintenance, // empties the node and takes it out of the cluster
    EndMaintenance, // reverses Maintenance
    StopHa, // stops the node's HA manager
    StartHa,
    LeaveCluster, // stops the HA manager first
    JoinCluster, // does not start the HA manager if that is a separate service
    RestartDaemons, // applies settings that are read only at startup
    RebootNode,
    ShutDownNode,
    RestoreNode, // brings a lost node back into service, then migrates `moreGuests` to it
    StopBoth, // stops `node` first, then its peer
    ColdStart, // `node`, which was stopped last, starts first
    // Guests
    StartGuest,
    ShutdownGuest, // clean shutdown by the guest's operating system
    StopGuest, // immediate power-off
    ResetGuest,
    TakeOverGuest, // moves it from a dead node to the surviving node, and starts it
    Replicate, // runs the guest's storage replication job now
    // HA guests
    EnableService,
    DisableService,
    Relocate, // stops the guest and starts it on `target`
    RestartService,
    FreezeService,
    ThawService,
    RecoverService, // clears the `failed` state
    ActivateConfig,
    // Manual overrides of the cluster
    AckFence, // manually confirms that `node` is fenced
    LowerVotes, // gives `node` quorum on its own
    RestoreVotes, // reverses LowerVotes
    // One DRBD resource on `node`
    Connect,
    Disconnect,
    PauseSync,
    ResumeSync,
    Verify,
    Repair, // after a verify: disconnect and connect, which copies the differing blocks
    Invalidate, // discards the replica on `node` and resyncs it
    Primary,
    Secondary,
    Attach,
    Detach,
    Adjust, // reapplies the configuration files
    SetRate, // sets the resync rate until the next adjust
    // Proxmox VE 4 to 9 and Pacemaker
    ManageGuest, // adds the guest to HA
    ReleaseGuest, // removes the guest from HA; it keeps running
    ProtectGuest, // replicates it, then puts it under HA
    UnprotectGuest, // reverses ProtectGuest
    PauseReplication, // of the guests whose newer writes are on `node`
    DiscardWrites, // destroys the copies that `node` has saved of the guest's volumes
    ReplaceDisk, // of the ZFS pool `resource`, or else of the first pool that needs it
    DisarmHa, // disables fencing and recovery on the whole cluster
    ArmHa,
    ClearBans, // Pacemaker: removes the constraints that commands left on a guest
    RefreshPackages, // downloads the package lists on both nodes
    UpdateNodes, // a rolling update that starts with `node`, or resumes an unfinished one
    AbandonUpdate, // removes the progress record of an unfinished update
    // Failover drills on a healthy cluster
    DrillPowerLoss, // powers `node` off, then on again
    DrillNetworkLoss, // disconnects its network, then restores it
    DrillQuorumLoss, // disconnects both nodes from the quorum server
    // After a split brain
    RestoreCopy,
    DropCopy,
    AcknowledgeLoss,
};
constexpr VerbKind lastVerb = VerbKind::AcknowledgeLoss;
} // namespace Core

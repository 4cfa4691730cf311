// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/base/names.h"

#include <QJsonObject>

#include <span>

// The actions that can be requested, independent of the cluster type. Each Stack implements them.
namespace Core
{
enum class VerbKind : quint8 {
    Fence,
    PowerOn,
    PowerOff,
    PowerCycle, // off for a moment, then on
    PowerReset, // hard, without cutting the power
    PowerSoft, // the BMC asks the operating system to shut down
    Identify, // lights the chassis LED
    Migrate, // live-migrates a running guest to `target`
    EmptyNode, // migrates every guest running on `node`, one at a time
    // A node's cluster services and operating system
    Maintenance, // empties the node and takes it out of the cluster
    EndMaintenance, // reverses Maintenance
    StopHa, // its HA manager
    StartHa,
    LeaveCluster, // stops the HA manager first
    JoinCluster, // without the HA manager, where that is started separately
    RestartDaemons, // so that a changed setting takes effect
    RebootNode,
    ShutDownNode,
    StopBoth, // `node` first, then the other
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
    Relocate, // stopped here, started on `target`
    RestartService,
    FreezeService,
    ThawService,
    RecoverService, // out of `failed`
    ActivateConfig,
    // Manual overrides of the cluster
    AckFence, // `node` is dead: its fencing is acknowledged by hand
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
    SetRate, // of the resync, until the next adjust
    // Proxmox VE 4 to 9 and Pacemaker
    ManageGuest, // put under HA
    ReleaseGuest, // removed from HA; it keeps running
    ProtectGuest, // replicates it, then puts it under HA
    UnprotectGuest, // reverses ProtectGuest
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
constexpr bool isDrill(VerbKind kind)
{
    return kind == VerbKind::DrillPowerLoss || kind == VerbKind::DrillNetworkLoss
        || kind == VerbKind::DrillQuorumLoss;
}
constexpr bool takesSeveralGuests(VerbKind kind)
{
    return kind == VerbKind::ProtectGuest || kind == VerbKind::UnprotectGuest;
}
struct Verb {
    VerbKind kind = VerbKind::Fence;
    NodeName node; // what it acts on, or the source
    NodeName target;
    int vmid = 0;
    ResourceName resource;
    Rate rate; // SetRate
    QList<int> moreGuests = {}; // besides `vmid`; see takesSeveralGuests()
    QList<int> guests() const { return QList{vmid} + moreGuests; }
    friend bool operator==(const Verb &, const Verb &) = default;
};

// Where the window offers a verb.
enum class VerbPlace : quint8 {
    Nowhere,
    Node,
    NodeServices, // this and the next two: a submenu of a node
    WholeCluster,
    Power,
    AnyGuest,
    PlainGuest, // not under HA
    HaGuest,
    DrbdSide,
};

// The cluster state to check to determine an action's result; see aftermath().
enum class Afterwards : quint8 {
    Member,
    MemberAndPower,
    MemberAndGuests,
    MemberAndManager,
    Power,
    BothPowers,
    Guests, // those left on the node
    Manager,
    Guest,
    GuestAndFrozen,
    Replica,
    Versions,
    Fencing,
    Votes,
    Copies,
    SavedCopies,
    Armed,
    BothInService,
};

// The description of a verb for menus, the palette, binomectl, the audit log and crash recovery.
struct VerbEntry {
    VerbKind kind;
    const char *word; // stored in audit logs; never changes
    const char *command; // binomectl command and ACTION: "power off"; empty: has its own command
    VerbPlace place;
    Afterwards afterwards;
    bool beginsGroup = false; // preceded by a separator in menus
};
std::span<const VerbEntry> allVerbs(); // in the order of the menus
const VerbEntry &entryOf(VerbKind kind);

// The request as stored in the audit log.
QJsonObject requestToJson(const Verb &verb);
std::optional<Verb> requestFromJson(const QJsonObject &json); // none: from a later release
} // namespace Core

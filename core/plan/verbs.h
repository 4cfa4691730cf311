// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/base/names.h"

#include <QJsonObject>

#include <span>

// What can be wanted of a cluster, in words that no kind of cluster owns. How it is done there, its
// Stack says.
namespace Core
{
enum class VerbKind : quint8 {
    Fence,
    PowerOn,
    PowerOff,
    PowerCycle, // off for a moment, then on
    PowerReset, // hard, without cutting the power
    PowerSoft, // its system shuts itself down, asked by the BMC
    Identify, // the lamp on its case
    Migrate, // a guest that runs, to `target`, without stopping it
    EmptyNode, // every guest that runs on `node`, one after another
    // of a node's cluster services, and of the node from within
    Maintenance, // emptied, and out of the cluster
    EndMaintenance, // and all the way back
    StopHa, // its HA manager
    StartHa,
    LeaveCluster, // its HA manager first
    JoinCluster, // without its HA manager, where that is started by itself
    RebootNode,
    ShutDownNode,
    StopBoth, // `node` first, then the other
    ColdStart, // `node` first: the one that was stopped last
    // of a guest
    StartGuest,
    ShutdownGuest, // its own system stops it
    StopGuest, // its power is cut
    ResetGuest,
    // of a guest under HA
    EnableService,
    DisableService,
    Relocate, // stopped here, started on `target`
    RestartService,
    FreezeService,
    ThawService,
    RecoverService, // out of `failed`
    ActivateConfig,
    // in the cluster's place
    AckFence, // `node` is dead: its fencing is acknowledged by hand
    LowerVotes, // `node` has quorum alone
    // of one DRBD resource, on `node`
    Connect,
    Disconnect,
    PauseSync,
    ResumeSync,
    Verify,
    Repair, // after a verify: disconnect and connect, which copies the differing blocks
    Invalidate, // `node`'s copy is thrown away and copied again
    Primary,
    Secondary,
    Attach,
    Detach,
    Adjust, // back to what the files say
    SetRate, // of the resync, until the next adjust
    // on the clusters of today
    ManageGuest, // put under HA
    ReleaseGuest, // and out of it; it goes on running
    DisarmHa, // nobody is fenced and nothing recovered, on the whole cluster
    ArmHa,
    ClearBans, // on Pacemaker: the rules by which commands keep a guest off a node
    // of a healthy cluster, to see that it survives it
    DrillPowerLoss, // the power of `node` is cut, and comes back
    DrillNetworkLoss, // its network is, likewise
    // after a split brain
    RestoreCopy,
    DropCopy,
    AcknowledgeLoss,
};
constexpr VerbKind lastVerb = VerbKind::AcknowledgeLoss;
constexpr bool isDrill(VerbKind kind)
{
    return kind == VerbKind::DrillPowerLoss || kind == VerbKind::DrillNetworkLoss;
}
struct Verb {
    VerbKind kind = VerbKind::Fence;
    NodeName node; // what it acts on, or the source
    NodeName target;
    int vmid = 0;
    ResourceName resource;
    Rate rate; // SetRate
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
    PlainGuest, // that is not under HA
    HaGuest,
    DrbdSide,
};

// What is looked up on the cluster to tell what became of it: see aftermath().
enum class Afterwards : quint8 {
    Member,
    MemberAndPower,
    MemberAndGuests,
    MemberAndManager,
    Power,
    BothPowers,
    Guests, // that are left on the node
    Manager,
    Guest,
    GuestAndFrozen,
    Versions,
    Fencing,
    Votes,
    Copies,
    SavedCopies,
    Armed,
};

// All that menus, palette, binomectl, the journal and the recovery after a crash know of a verb.
struct VerbEntry {
    VerbKind kind;
    const char *word; // in journals: it never changes
    const char
        *command; // of binomectl, with its ACTION: "power off"; empty: it has a command of its own
    VerbPlace place;
    Afterwards afterwards;
    bool beginsGroup = false; // a line stands above it in a menu
};
std::span<const VerbEntry> allVerbs(); // in the order of the menus
const VerbEntry &entryOf(VerbKind kind);

// What was wanted, as the journal keeps it.
QJsonObject wishJson(const Verb &verb);
std::optional<Verb> wishFrom(const QJsonObject &json); // none: of a later release
} // namespace Core

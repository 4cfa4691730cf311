// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/base/names.h"
#include "core/model/facts/jobintent.h"
#include "core/model/facts/verbkind.h"

#include <QJsonObject>

#include <span>

// The actions that can be requested, independent of the cluster type. Each Stack implements them.
namespace Core
{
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
    NodeName node; // the node to act on, or the source of a move
    NodeName target;
    int vmid = 0;
    ResourceName resource;
    Rate rate; // only for SetRate
    QList<int> moreGuests = {}; // besides `vmid`; see takesSeveralGuests()
    bool onBattery = false; // only for StopBoth: no guest waits for another to stop
    QString disk = {}; // only for ReplaceDisk: the serial number of the new disk; may be empty
    QList<int> guests() const { return QList{vmid} + moreGuests; }
    friend bool operator==(const Verb &, const Verb &) = default;
};

// Where the window offers a verb.
enum class VerbPlace : quint8 {
    Nowhere,
    Node,
    NodeServices, // this value and the next two are submenus of a node
    WholeCluster,
    Power,
    AnyGuest,
    PlainGuest, // a guest that is not under HA
    HaGuest,
    DrbdSide,
};

// The part of the cluster state that shows an action's result.
enum class Afterwards : quint8 {
    Member,
    MemberAndPower,
    MemberAndGuests,
    MemberAndManager,
    Power,
    BothPowers,
    Guests, // the guests left on the node
    Manager,
    Guest,
    GuestAndFrozen,
    Replica,
    NewerWrites,
    Pools,
    Versions,
    Fencing,
    Votes,
    Copies,
    SavedCopies,
    Armed,
    BothInService,
};

// The guests that a verb can start. A migration or a drain does not count: the guest's process is
// handed over, or ends first.
enum class VerbStarts : quint8 {
    Nothing,
    GuestOnItsNode,
    GuestThroughHa,
    HaGuestsOnNode, // a node starts its HA manager when it boots, and most fences end with a boot
    HaGuestsWithCluster, // unless the HA manager is started separately
    HaGuestsOnPeer,
    HaGuests,
};

// The safe state of the steps that declare none.
enum class VerbSafeState : quint8 {
    Completed, // the verb plans only the missing steps, so repeating it completes it
    BootedMember,
    RejoinedMember,
    InService,
    BothOff,
    BothMembers,
    NoFurtherMove,
    SingleInstance,
    Connected,
};

// The properties that most verbs lack. Omitting one causes an alert or a failed check, never a
// silence.
struct VerbTraits {
    JobKind job = JobKind::Action;
    // Problem codes that the verb causes besides those of its PlannedChanges, separated by spaces.
    const char *passing = "";
    const char *lasting = "";
    bool changesHaRules = false;
    bool restartsDaemons = false; // the node reads its configuration again
    bool beginsGroup = false; // preceded by a separator in menus
};

// What menus, binomectl, the safeguards, the audit log and alerts need to know about a verb.
struct VerbEntry {
    // A constructor, so that an omitted field does not compile.
    constexpr VerbEntry(VerbKind verb, const char *storedWord, const char *commandUsage,
                        VerbPlace menu, Afterwards result, VerbStarts startedGuests,
                        VerbSafeState defaultSafeState, VerbTraits others = {})
        : kind(verb), word(storedWord), usage(commandUsage), place(menu), afterwards(result),
          starts(startedGuests), safeState(defaultSafeState), traits(others)
    {
    }

    VerbKind kind;
    const char *word; // stored in audit logs; never changes
    const char *usage; // as the help and all advice spell it: "power CLUSTER off NODE"
    VerbPlace place;
    Afterwards afterwards;
    VerbStarts starts;
    VerbSafeState safeState;
    VerbTraits traits;
};
std::span<const VerbEntry> allVerbs(); // in the order of the menus
const VerbEntry &entryOf(VerbKind kind);
ExpectedEffects declaredEffects(const Verb &verb); // from its traits

// The request as stored in the audit log.
QJsonObject requestToJson(const Verb &verb);
// Returns nullopt for a request from a later release.
std::optional<Verb> requestFromJson(const QJsonObject &json);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/service.h"

#include <QDateTime>
#include <QList>

#include <optional>

// What Pacemaker 2 and 3 tell on one node.
namespace Core
{
// Whether a tool reached Pacemaker. Else its lists are empty because nothing is known.
struct PacemakerAnswer {
    int code = 0; // crm_exit_t: 0 is an answer, 102 that Pacemaker does not run here
    QString message;
    friend bool operator==(const PacemakerAnswer &, const PacemakerAnswer &) = default;
};

enum class FenceAction : quint8 { Unknown, Off, Reboot, On };
template <> inline constexpr auto enumWords<FenceAction> = std::array{"", "off", "reboot", "on"};
enum class FenceOutcome : quint8 { Unknown, Pending, Succeeded, Failed };
template <>
inline constexpr auto enumWords<FenceOutcome> = std::array{"", "pending", "success", "failed"};
// What says that the node was cut: a device, or the word of a person (stonith_admin --confirm).
enum class FenceProof : quint8 { None, Device, Person };

struct FenceEvent {
    NodeName target;
    FenceAction action = FenceAction::Unknown;
    FenceOutcome outcome = FenceOutcome::Unknown;
    FenceProof proof = FenceProof::None;
    NodeName origin; // who asked for it
    NodeName delegate; // who carried it out; empty: nobody yet, or a person
    std::optional<QDateTime> completed;
    QString reason; // of a failure, in Pacemaker's words; empty: not told
    friend bool operator==(const FenceEvent &, const FenceEvent &) = default;
};

struct FenceHistory {
    PacemakerAnswer answer;
    QList<FenceEvent> events; // the newest first
    friend bool operator==(const FenceHistory &, const FenceHistory &) = default;
};

struct PacemakerNode {
    NodeName name;
    std::optional<int> id = {}; // corosync's number; none: a remote node, or not told
    bool online = false;
    bool standby = false; // runs nothing
    bool maintenance = false; // what runs there is not watched
    bool pending = false; // on its way into the cluster
    bool unclean = false; // must be fenced before what it ran starts elsewhere
    bool remote = false; // no member: reached by pacemaker_remote, on a machine or in a guest
    friend bool operator==(const PacemakerNode &, const PacemakerNode &) = default;
};

enum class PacemakerRole : quint8 {
    Unknown,
    Stopped,
    Starting,
    Started,
    Stopping,
    Migrating,
    Promoting,
    Promoted,
    Demoting,
    Unpromoted,
};
template <>
inline constexpr auto enumWords<PacemakerRole> = std::array{
    "",          "Stopped",   "Starting", "Started",  "Stopping",
    "Migrating", "Promoting", "Promoted", "Demoting", "Unpromoted"};
static_assert(enumWords<PacemakerRole>.size() == size_t(PacemakerRole::Unpromoted) + 1);

enum class PacemakerParent : quint8 { None, Group, Clone, PromotableClone, Bundle };
template <>
inline constexpr auto enumWords<PacemakerParent> = std::array{"", "group", "clone", "promotable",
                                                              "bundle"};

struct PacemakerResource {
    QString id;
    QString agent; // "ocf:heartbeat:VirtualDomain", "stonith:fence_ipmilan"
    QString within; // the group, clone or bundle that holds it; empty: none
    bool copied = false; // one of several: of a clone, or part of a bundle
    bool onRemote = false; // runs on a node that is no member
    PacemakerRole role = PacemakerRole::Unknown;
    PacemakerRole target = PacemakerRole::Unknown; // that somebody set; Unknown: nobody did
    QString pending; // what is under way: "Migrating"; empty: nothing
    bool active = false; // runs somewhere, in whatever role
    bool managed = true; // false: neither restarted nor moved
    bool blocked = false; // until somebody looks
    bool failed = false;
    QList<NodeName> nodes; // where it runs
    QString top = {}; // the outermost group, clone or bundle around it; empty: none
    PacemakerParent topKind = PacemakerParent::None;
    friend bool operator==(const PacemakerResource &, const PacemakerResource &) = default;
};

// A rule that keeps a resource away from a node; "cli-ban-..." is left behind by a command.
struct PacemakerBan {
    QString id;
    QString resource;
    NodeName node;
    int weight = 0;
    bool promotedOnly = false; // it may run there, but not lead
    friend bool operator==(const PacemakerBan &, const PacemakerBan &) = default;
};

// What a move by command left behind: the resource goes back to that node whenever it can. crm_mon
// tells nothing of it.
struct PacemakerPin {
    QString resource;
    NodeName node; // empty: the rule says it otherwise
    friend bool operator==(const PacemakerPin &, const PacemakerPin &) = default;
};
using PacemakerPins = QList<PacemakerPin>;

struct PacemakerFailure {
    QString resource;
    QString task; // "monitor", "start", "stop"
    NodeName node;
    QString reason; // empty: not told
    friend bool operator==(const PacemakerFailure &, const PacemakerFailure &) = default;
};

struct PacemakerFailCount {
    QString resource;
    NodeName node;
    int count = 0;
    int threshold = 0; // migration-threshold; 0: none

    bool bansNode() const { return threshold > 0 && count >= threshold; }
    friend bool operator==(const PacemakerFailCount &, const PacemakerFailCount &) = default;
};

struct PacemakerOptions {
    std::optional<bool> fencing; // stonith-enabled; none: not told
    std::optional<bool> maintenance; // of the whole cluster
    bool stopsAll = false; // stop-all-resources
    QString withoutQuorum; // no-quorum-policy: "stop", "freeze", "ignore"; empty: not told
    friend bool operator==(const PacemakerOptions &, const PacemakerOptions &) = default;
};

struct PacemakerStatus {
    PacemakerAnswer answer;
    QString version; // of the node that decides; empty: not told
    NodeName decides; // the designated controller (DC); empty: there is none now
    std::optional<bool> quorate;
    PacemakerOptions options;
    QList<PacemakerNode> nodes;
    QList<PacemakerResource> resources;
    QList<PacemakerFailure> failures;
    QList<FenceEvent> fencing; // the latest ones
    QList<PacemakerBan> bans;
    QList<PacemakerFailCount> failCounts;
    QStringList promotableClones;
    friend bool operator==(const PacemakerStatus &, const PacemakerStatus &) = default;
};

bool isFenceDevice(const PacemakerResource &resource);
// What people use and what runs on one node of the cluster: no fence device, and no copy of a
// clone, which runs everywhere.
bool isGuest(const PacemakerResource &resource);
// The resources for which isGuest() holds, and the promoted role of each promotable clone as one
// more resource, named after the clone. A clone that is promoted on several nodes is not a guest.
QList<PacemakerResource> guestResources(const PacemakerStatus &status);
// Its id without the instance number of a clone.
QString baseId(const QString &id);
// Whether `name` is the resource itself or a group, clone or bundle around it.
bool isOrIsIn(const PacemakerResource &resource, const QString &name);
QList<PacemakerResource> resourcesNamed(const QString &name, const PacemakerStatus &status);
// The constraint keeps the resource, or its promoted role, off that node.
bool isBanned(const PacemakerResource &resource, const NodeName &node, const PacemakerBan &ban);
// The same in the words that all kinds of cluster share.
HaStatus haStatusOf(const PacemakerStatus &told);

constexpr auto fenceAction = stateCalled<FenceAction>;
constexpr auto fenceOutcome = stateCalled<FenceOutcome>;
PacemakerRole pacemakerRole(QStringView word); // also those of Pacemaker before 2.1
} // namespace Core

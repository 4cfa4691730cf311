// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/service.h"
#include "core/model/facts/vm.h"

#include <QDateTime>
#include <QList>
#include <QMap>

#include <chrono>
#include <optional>

// The state that Pacemaker 2 and 3 report on one node.
namespace Core
{
// Whether a tool reached Pacemaker. If not, empty lists mean unknown.
struct PacemakerAnswer {
    int code = 0; // crm_exit_t: 0 is success, 102 means Pacemaker is not running here
    QString message;
    friend bool operator==(const PacemakerAnswer &, const PacemakerAnswer &) = default;
};

enum class FenceAction : quint8 { Unknown, Off, Reboot, On };
template <> inline constexpr auto enumWords<FenceAction> = std::array{"", "off", "reboot", "on"};
enum class FenceOutcome : quint8 { Unknown, Pending, Succeeded, Failed };
template <>
inline constexpr auto enumWords<FenceOutcome> = std::array{"", "pending", "success", "failed"};
// Whether the fencing was confirmed by a device or by an administrator (stonith_admin --confirm).
enum class FenceProof : quint8 { None, Device, Person };

struct FenceEvent {
    NodeName target;
    FenceAction action = FenceAction::Unknown;
    FenceOutcome outcome = FenceOutcome::Unknown;
    FenceProof proof = FenceProof::None;
    NodeName origin; // the requesting node
    NodeName delegate; // the executing node; empty if pending or confirmed manually
    std::optional<QDateTime> completed;
    QString reason; // Pacemaker's reason for a failure; empty if not reported
    friend bool operator==(const FenceEvent &, const FenceEvent &) = default;
};

struct FenceHistory {
    PacemakerAnswer answer;
    QList<FenceEvent> events; // the newest first
    friend bool operator==(const FenceHistory &, const FenceHistory &) = default;
};

struct PacemakerNode {
    NodeName name;
    std::optional<int> id = {}; // corosync node id; unset for a remote node, or if not reported
    bool online = false;
    bool standby = false; // the node runs no resources
    bool maintenance = false; // its resources are not monitored
    bool pending = false; // joining the cluster
    bool unclean = false; // must be fenced before its resources start elsewhere
    bool remote = false; // not a member: a machine or guest running pacemaker_remote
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
    QString within; // the enclosing group, clone or bundle, if any
    bool copied = false; // an instance of a clone, or part of a bundle
    bool onRemote = false; // runs on a remote node
    PacemakerRole role = PacemakerRole::Unknown;
    PacemakerRole target = PacemakerRole::Unknown; // target-role; Unknown if not set
    QString pending; // operation in progress, such as "Migrating"; empty if there is none
    bool active = false; // runs somewhere, in whatever role
    bool managed = true; // an unmanaged resource is neither restarted nor moved
    bool blocked = false; // blocked until an administrator intervenes
    bool failed = false;
    QList<NodeName> nodes; // where it runs
    QString top = {}; // the outermost enclosing group, clone or bundle, if any
    PacemakerParent topKind = PacemakerParent::None;
    friend bool operator==(const PacemakerResource &, const PacemakerResource &) = default;
};

// A constraint that keeps a resource off a node. A manual move or ban leaves one named
// "cli-ban-...".
struct PacemakerBan {
    QString id;
    QString resource;
    NodeName node;
    int weight = 0;
    bool promotedOnly = false; // it may run there, but not be promoted
    friend bool operator==(const PacemakerBan &, const PacemakerBan &) = default;
};

// A constraint left by a manual move: the resource returns to that node whenever it can. crm_mon
// does not show it.
struct PacemakerPin {
    QString resource;
    NodeName node; // empty if the constraint uses another form
    friend bool operator==(const PacemakerPin &, const PacemakerPin &) = default;
};
using PacemakerPins = QList<PacemakerPin>;

struct PacemakerFailure {
    QString resource;
    QString task; // "monitor", "start", "stop"
    NodeName node;
    QString reason; // empty if not reported
    friend bool operator==(const PacemakerFailure &, const PacemakerFailure &) = default;
};

struct PacemakerFailCount {
    QString resource;
    NodeName node;
    int count = 0;
    int threshold = 0; // migration-threshold; 0 if there is none

    bool bansNode() const { return threshold > 0 && count >= threshold; }
    friend bool operator==(const PacemakerFailCount &, const PacemakerFailCount &) = default;
};

struct PacemakerOptions {
    std::optional<bool> fencing; // stonith-enabled; unset if not reported
    std::optional<bool> maintenance; // cluster-wide maintenance mode
    bool stopsAll = false; // stop-all-resources
    QString withoutQuorum; // no-quorum-policy: "stop", "freeze", "ignore"; empty if not reported
    friend bool operator==(const PacemakerOptions &, const PacemakerOptions &) = default;
};

struct PacemakerStatus {
    PacemakerAnswer answer;
    QString version; // the version of the DC; empty if not reported
    NodeName coordinator; // the designated controller (DC); empty if there is none now
    std::optional<bool> quorate;
    PacemakerOptions options;
    QList<PacemakerNode> nodes;
    QList<PacemakerResource> resources;
    QList<PacemakerFailure> failures;
    QList<FenceEvent> fencing; // the most recent fencing events
    QList<PacemakerBan> bans;
    QList<PacemakerFailCount> failCounts;
    QStringList promotableClones;
    QMap<QString, std::chrono::milliseconds> startTimes
        = {}; // time of the last start or promotion, by resource
    // The clones whose promoted-max is above 1. crm_mon does not show it; see applied().
    QMap<QString, int> promotedMax = {};
    friend bool operator==(const PacemakerStatus &, const PacemakerStatus &) = default;
};

bool isFenceDevice(const PacemakerResource &resource);
// Whether the resource replicates the disks of other resources.
bool isReplicatedStorage(const PacemakerResource &resource);
// Whether an operation has been requested and has not completed.
bool hasPendingOperation(const PacemakerResource &resource);
// Whether its start has completed. Pacemaker lists a node as soon as it requests the start.
bool hasStarted(const PacemakerResource &resource);
// Whether the resource serves users and runs on one cluster node. Excludes fence devices and clone
// instances, which run everywhere.
bool isGuest(const PacemakerResource &resource);
// The promoted role of a promotable clone as one resource, named after the clone.
PacemakerResource promotedRoleOf(const QString &clone, const PacemakerStatus &status);
// The resources for which isGuest() holds, and the promoted role of each promotable clone. Storage
// is not a guest, and neither is a clone that may be promoted on several nodes.
QList<PacemakerResource> guestResources(const PacemakerStatus &status);
// Strips the clone instance number from a resource id.
QString baseId(const QString &id);
// Whether `name` is the resource itself or a group, clone or bundle around it.
bool isSelfOrAncestor(const PacemakerResource &resource, const QString &name);
QList<PacemakerResource> resourcesNamed(const QString &name, const PacemakerStatus &status);
// The constraint keeps the resource, or its promoted role, off that node.
bool isBanned(const PacemakerResource &resource, const NodeName &node, const PacemakerBan &ban);
// Converts to the status type shared by all stacks.
HaStatus haStatusOf(const PacemakerStatus &reported);
// The guests that their resource agents last found running on the node.
RunningGuests runningGuestsFromStatus(const NodeName &node, const PacemakerStatus &status);
QList<Vm> namedGuests(const NodeName &node, const PacemakerStatus &status);

constexpr auto fenceAction = stateFromName<FenceAction>;
constexpr auto fenceOutcome = stateFromName<FenceOutcome>;
PacemakerRole pacemakerRole(QStringView word); // also accepts the names used before 2.1
} // namespace Core

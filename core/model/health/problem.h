// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/finding.h"
#include "core/model/health/verdict.h"
#include "core/model/prediction/requirement.h"

#include <QDateTime>

#include <optional>

namespace Core
{
enum class VerdictKind : quint8 { None, Service, Data, Failover };

// The values used in JSON output and metrics.
template <>
inline constexpr auto enumWords<VerdictKind> = std::array{"", "service", "data", "failover"};

enum class ProblemKind : quint8 {
    // The following kinds can have a summary for the banner, which shows the first of the most
    // severe ones.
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
    DataUnknown,
    RepairNotice, // uses the code of its check
    Replica, // the code includes the replica's state
    Pool, // the code includes the pool's state
    DiskFailing, // according to its SMART status
    NodeStorage, // has the code of its fault
    BackupFailed,
    BackupOverdue,
    NoBackupJob,

    GuestCannotFailOver,
    NoFailover,
    NoHaGuest,
    FailoverUnknown,
    DesignRisk,
    OptionalDevice, // the guest would fail over without it
    MixedReleases,
    RestartPending,
    FailoverUntested,
    JobUnreadable,
    JobsUnknown,
    QuorumNodeEligible, // HA may place guests on a third node that should only vote

    Check // any other check result; has the code of its check
};

// The suggested action. Its node, guest or resource is in the Problem.
enum class Remedy : quint8 {
    None,
    AckFence,
    LowerVotes,
    PowerOn,
    RepairSplitBrain,
    ResetService,
    PowerOff,
    RestartDaemons,
    RunDrill,
    EndMaintenance, // ends the maintenance of a node
    ArmHa, // applies to the whole cluster
    ResumeJob, // the subject is the job's id; it can also be abandoned
    AbandonJob,
    StartGuest,
    Unfreeze,
    ClearConstraints,
    Replicate,
    AttachDisk,
    RestoreVotes,
    JoinCluster,
    StartCluster,
    RestoreNode,
    PauseReplication,
    DiscardWrites,
    ReplaceDisk,
    StartOlderCopy,
    DisableGuest,
    Disconnect, // the resource, on the node; so do the next two
    Demote,
    Promote,
    TakeOver,
    Migrate // to the other node
};

template <>
inline constexpr auto enumWords<Remedy> = std::array{"",
                                                     "ack-fence",
                                                     "lower-votes",
                                                     "power-on",
                                                     "repair-split-brain",
                                                     "reset-service",
                                                     "power-off",
                                                     "restart-services",
                                                     "test-power-loss",
                                                     "end-maintenance",
                                                     "arm-ha",
                                                     "resume-job",
                                                     "abandon-job",
                                                     "start-guest",
                                                     "unfreeze",
                                                     "clear-constraints",
                                                     "replicate",
                                                     "attach-disk",
                                                     "restore-votes",
                                                     "join-cluster",
                                                     "start-cluster",
                                                     "restore-node",
                                                     "pause-replication",
                                                     "discard-writes",
                                                     "replace-disk",
                                                     "start-older-copy",
                                                     "disable-guest",
                                                     "disconnect",
                                                     "demote",
                                                     "promote",
                                                     "take-over",
                                                     "migrate"};

// A user's decision to accept a problem. It silences the alerts. It changes a verdict only for a
// guest's unchecked setting and for the count of design risks, through the snapshot.
struct Acceptance {
    QString problem; // the problem's id
    VerdictState state = VerdictState::Ok; // the problem's state when it was accepted
    QDateTime at = {}; // the latest decision about a problem takes precedence
    QDateTime until = {}; // invalid if it never expires
    QString author = {};
    QString reason = {};

    friend bool operator==(const Acceptance &, const Acceptance &) = default;
};

// How the `findings` key of `binomectl status` lists a problem.
struct StatusEntry {
    QString id;
    Severity severity = Severity::Warning;
    QString source = {};
    friend bool operator==(const StatusEntry &, const StatusEntry &) = default;
};

// A single problem of a cluster. The verdicts, the banner, the incidents and the metrics are all
// derived from the list of problems.
struct Problem {
    ProblemKind kind = ProblemKind::Check;
    QString subject = {}; // the node, guest, resource or pool; empty for the cluster
    VerdictKind verdict = VerdictKind::None; // the verdict that the problem affects
    VerdictState state = VerdictState::Warning; // Ok means that the problem is only advice
    Message title = {};
    Message consequence = {};
    QList<EvidenceRef> evidence = {};
    Message summary = {}; // for the banner; empty unless it needs attention at once
    Message nextStep = {}; // the next expected event, or the first thing to check
    Remedy remedy = Remedy::None;
    NodeName node = {}; // the remedy's target, or else the affected node
    ResourceName resource = {};
    int guest = 0;
    QString specificCode = {}; // if empty, the code of its kind is used
    // The verdict's text if this is its main problem. If unset, the title and the consequence are
    // used.
    std::optional<Verdict> wording = {};
    bool isPassing = false; // the cluster is making progress on it, so it raises no alert
    std::optional<Since> since = {};
    QString explainedBy = {}; // the id of another problem
    std::optional<Acceptance> acceptance = {};
    QList<RequirementKind> unmet = {}; // for NoFailover: quorum, fencing or the HA manager

    QStringList needs = {}; // the Pacemaker resources that its subject waits for
    QString formerSubject = {}; // the subject in release 1.0, if that was another one
    std::optional<StatusEntry> statusEntry = {};
    // The deciding fact, such as an agent's exit reason or a ban. Empty unless it was read.
    Message cause = {};

    QString code() const; // stable: "pool.degraded"
    QString id() const; // "CODE:SUBJECT", or the code alone
    bool hasId(const QString &candidate) const; // also accepts its id of release 1.0
    const Message &detail() const { return cause.isEmpty() ? consequence : cause; }
    bool isAdvice() const { return state == VerdictState::Ok; }

    friend bool operator==(const Problem &, const Problem &) = default;
};

using Problems = QList<Problem>;

// Takes the state and the texts from the verdict on a single item.
Problem problemFromVerdict(ProblemKind kind, const QString &subject, VerdictKind verdict,
                           const Verdict &itemVerdict);

// "advice", "unknown", "warning" or "critical", for scripts.
QString severityWord(VerdictState state);

// A key that stays the same when a problem's id changes, for example when a degraded pool becomes
// suspended.
QString problemTopicOf(const QString &id);

bool isNodeProblem(ProblemKind kind); // the node is out of the cluster, or may be about to be
bool isFailoverProblem(ProblemKind kind);

// The worst problem that the banner shows at once, unless it is accepted.
std::optional<Problem> urgentProblem(const Problems &problems);

// Follows `explainedBy` to the root cause. Returns the problem itself if nothing explains it.
const Problem &rootCauseOf(const Problem &problem, const Problems &problems);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentrecovery.h"

#include "core/incidents/incidentidentity.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/dataproblems.h"
#include "core/model/health/fitproblems.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
using namespace std::chrono_literals;

constexpr auto recoveryIsStableAfter = 10s;
constexpr auto slowestProbeAnswersWithin = 60s;
constexpr auto guestIsEnabledAgainWithin = 60s;
constexpr auto longestToken = 90s; // a dead node can stay listed as a member this long

// A cluster that stops takes its DRBD resources down, which does not repair their link.
bool isAnyResourceDown(const QStringList &names, const ClusterView &view)
{
    const auto isUp = [&view](const DrbdResourceConfig &resource) {
        return std::ranges::any_of(view.replication, [&resource](const ReplicationView &volume) {
            return volume.name.text().section(u'/', 0, 0) == resource.name.text();
        });
    };
    for (const NodeFact<DrbdConfig> &node : reportsOfFact(*view.snapshot, &Machine::drbdConfig)) {
        for (const DrbdResourceConfig &resource : node.reported.resources) {
            if (names.contains(resource.name.text()) && !isUp(resource))
                return true;
        }
    }
    return false;
}

bool hasReplicationRecovered(const IncidentRecord &record, const ClusterView &view)
{
    return view.apart.isEmpty() && !firstOf(view.replication, hasLostDisk)
        && !isAnyResourceDown(record.subject.split(u", "_s), view)
        && !reportsOfFact(*view.snapshot, &Machine::drbd).empty()
        && (view.replication.isEmpty() || haveAllNodesJoined(*view.snapshot));
}

bool hasGuestRecovered(const IncidentRecord &record, const ClusterView &view)
{
    const GuestView *guest = guestWithName(view, record.subject);
    const HaStatus *ha = mostReliableHaStatus(*view.snapshot);
    if (!guest) // the guest was deleted
        return ha && ha->managerResponds;
    if (record.type == IncidentType::GuestRunsTwice)
        return !guest->mayRunTwice
            && std::ranges::all_of(nodesOf(*view.snapshot), [&view](const NodeName &name) {
                   const Machine &node = machineOf(*view.snapshot, name);
                   return isMachineReachable(node) || isConfirmedOff(node, *view.snapshot);
               });
    const auto isStoppedByUser = [guest](const Problem &problem) {
        return problem.kind == ProblemKind::GuestDown && problem.guest == guest->id
            && problem.isAdvice();
    };
    return guest->state == GuestState::Running || firstOf(view.health.problems, isStoppedByUser)
        || (guest->state == GuestState::Stopped && ha && ha->managerResponds && !shouldRun(*guest));
}

bool hasMaintenanceEnded(const ClusterSnapshot &snapshot)
{
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    return ha && ha->managerResponds && haveAllNodesJoined(snapshot);
}

bool areAllNodesReachable(const ClusterSnapshot &snapshot)
{
    return reachableNodeCount(snapshot) == nodesOf(snapshot).size();
}

// A node that reboots quickly is reachable while its peer still lists it from before.
bool isUpWithoutQuorum(const Machine &machine)
{
    return machine.kind == MachineKind::Node && isMachineReachable(machine)
        && !reportsQuorum(machine);
}

// In maintenance, no guest fails over regardless of its own problems.
bool isFailoverPredictable(const ClusterView &view)
{
    const Problems &problems = view.health.problems;
    VerdictState state = view.health.nextFailure.state;
    if (state == VerdictState::Unknown && firstOf(problems, isOpenSettingProblem))
        state = failoverWithoutUncheckedSettings(*view.snapshot).state;
    return state != VerdictState::Unknown
        && !firstWith(problems, &Problem::kind, ProblemKind::NodeMaintenance)
        && !firstWith(problems, &Problem::kind, ProblemKind::ClusterStopped);
}

// Whether the node cannot show a problem of this kind at the moment, even if it persists.
bool hidesProblem(const Machine &node, const QString &problem)
{
    if (problem.startsWith("backup."_L1)) // a new attempt overwrites the log of the failed one
        return std::ranges::any_of(
            node.pveTasks.value.value_or(PveTasks()), [](const PveTask &task) {
                return task.type == u"vzdump" && task.state == PveTaskState::Running;
            });
    if (!problem.startsWith("pool."_L1) || !problem.endsWith(u'@' + node.name.text()))
        return false;
    return node.zfsReports.error
        || (node.zfsPools.value
            && firstWith(*node.zfsPools.value, &ZfsPool::health, u"SUSPENDED"_s));
}

bool areAllProblemsSolved(const IncidentRecord &record, const ClusterView &view)
{
    if (record.problems.isEmpty()) // older releases had one incident for the whole verdict
        return view.health.nextFailure.state == VerdictState::Ok;
    return std::ranges::all_of(
        record.problems, [&view](const QString &id) { return isConfirmedResolved(id, view); });
}

bool hasRecovered(const IncidentRecord &record, const ClusterView &view)
{
    const ClusterSnapshot &snapshot = *view.snapshot;
    switch (familyOf(record.type)) {
    case IncidentFamily::Membership:
        return haveAllNodesJoined(snapshot);
    case IncidentFamily::QuorumServer:
        return countNodesByServerVote(snapshot, true) > 0
            || (snapshot.configuration && !expectsQuorumServer(snapshot));
    case IncidentFamily::Replication:
        return hasReplicationRecovered(record, view);
    case IncidentFamily::Guest:
    case IncidentFamily::GuestRunsTwice:
        return hasGuestRecovered(record, view);
    case IncidentFamily::Failover:
    case IncidentFamily::Problem:
        return areAllProblemsSolved(record, view);
    case IncidentFamily::Unreachable:
        return reachableNodeCount(snapshot) > 0;
    case IncidentFamily::Maintenance:
        break;
    }
    return hasMaintenanceEnded(snapshot);
}
} // namespace

bool isConfirmedResolved(const QString &problem, const ClusterView &view)
{
    const QString topic = problemTopicOf(problem);
    const bool isAboutFailover = problem.startsWith("failover."_L1);
    if (isAboutFailover && !isFailoverPredictable(view))
        return false;
    const auto isSame = [&topic](const Problem &listed) {
        return !listed.isAdvice() && problemTopicOf(listed.id()) == topic;
    };
    const auto hides = [&problem](const Machine &node) { return hidesProblem(node, problem); };
    if (firstOf(view.health.problems, isSame)
        || std::ranges::any_of(view.snapshot->machines, hides))
        return false;
    // One node's Pacemaker reports the resources of both.
    const HaStatus *ha = mostReliableHaStatus(*view.snapshot);
    const bool isProvenByOneNode = problem.startsWith("resource.stopped"_L1) && ha
        && ha->managerResponds && isAnyQuorate(*view.snapshot);
    return problem.startsWith("node."_L1) || isProvenByOneNode
        || (areAllNodesReachable(*view.snapshot) && haveAllNodesJoined(*view.snapshot));
}

bool isRepairPending(const ClusterView &view)
{
    return std::ranges::any_of(view.health.problems, [](const Problem &problem) {
        const bool isRepairProblem = problem.kind == ProblemKind::RepairUnfinished
            || problem.kind == ProblemKind::SavedCopy;
        return isRepairProblem && !problem.acceptance;
    });
}

bool isCatchingUp(const IncidentRecord &record, const ClusterView &view)
{
    const IncidentFamily family = familyOf(record.type);
    const auto isProgressing = [](const Problem &problem) {
        return problem.kind == ProblemKind::Resync && problem.isPassing;
    };
    return !record.planned
        && (family == IncidentFamily::Membership || family == IncidentFamily::Replication)
        && std::ranges::any_of(view.health.problems, isProgressing);
}

bool isClusterResuming(const IncidentRecord &record, const QSet<QString> &down,
                       const ClusterView &view)
{
    const bool nodeHasReturned = familyOf(record.type) == IncidentFamily::Membership;
    const auto startsByItself = [&](const QString &name) {
        const GuestView *guest = guestWithName(view, name);
        return guest && (guest->highlyAvailable || (nodeHasReturned && guest->startsAtBoot));
    };
    // After a quick reboot of the HA master, no node takes its place until its old lock expires.
    const HaStatus *ha = mostReliableHaStatus(*view.snapshot);
    const bool awaitsMaster
        = nodeHasReturned && !kindOf(*view.snapshot).fencesByBmc() && (!ha || !ha->managerResponds);
    return awaitsMaster || std::ranges::any_of(down, startsByItself);
}

std::optional<std::chrono::seconds> recoveryDelay(const IncidentRecord &record,
                                                  const ClusterView &view, Recovery recovery,
                                                  bool nodeHadLeft)
{
    if (!hasRecovered(record, view))
        return std::nullopt;
    // To clear the error of an HA guest, an administrator disables it, then enables it again.
    const GuestView *guest
        = record.type == IncidentType::GuestFailure ? guestWithName(view, record.subject) : nullptr;
    if (guest && guest->state == GuestState::Stopped && recovery == Recovery::Witnessed
        && !record.planned)
        return guestIsEnabledAgainWithin;
    switch (familyOf(record.type)) {
    case IncidentFamily::Maintenance:
        return recoveryIsStableAfter; // the probe that shows the mode may not have answered yet
    case IncidentFamily::Membership:
        if (std::ranges::any_of(view.snapshot->machines, isUpWithoutQuorum))
            return longestToken;
        return nodeHadLeft || areAllNodesReachable(*view.snapshot) ? 0s : longestToken;
    case IncidentFamily::Failover:
    case IncidentFamily::Problem:
        return recovery == Recovery::Found ? slowestProbeAnswersWithin : recoveryIsStableAfter;
    default:
        return recovery == Recovery::Found ? 0s : recoveryIsStableAfter;
    }
}
} // namespace Core

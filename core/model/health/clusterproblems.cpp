// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/clusterproblems.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerproof.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/health/forcedquorum.h"
#include "core/model/health/missedactivation.h"
#include "core/model/health/nodedeparture.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
Message lostQuorumNextStep(const ClusterSnapshot &snapshot, const QDateTime &now,
                           const NodeName &node)
{
    const QString peer = otherNodesText(node, snapshot);
    if (isHalfJoined(node, snapshot))
        return halfJoinedAdvice(node, snapshot);
    const auto reset = kindOf(snapshot).resetsAt(node, snapshot);
    if (reset && now < *reset)
        return Message::tr(
            "The node will self-fence at about %1 unless it reconnects to %2 or the quorum server",
            {*reset, peer});
    if (snapshot.configuration && !expectsQuorumServer(snapshot))
        return Message::tr("The node will resume operation when it reconnects to %1", {peer});
    return Message::tr(
        "The node will resume operation when it reconnects to %1 or the quorum server", {peer});
}

// With watchdog fencing, only a guest under HA arms the watchdog.
bool keepsGuestsWithoutQuorum(const Machine &node, const ClusterSnapshot &snapshot)
{
    const ClusterKind &kind = kindOf(snapshot);
    const HaStatus *ha = freshFact(node, node.ha);
    return !kind.fencesByBmc() && ha && ha->requests.isEmpty() && ha->services.isEmpty()
        && !kind.resetsAt(node.name, snapshot);
}

void describeWaitForAll(Problem &problem, const Machine &peer)
{
    const QList<Argument> names{problem.subject, peer.name.text()};
    problem.cause = Message::tr(
        "%1 has not seen %2 since it started, so wait_for_all withholds its quorum", names);
    problem.summary = Message::tr("%1 waits for %2, and starts nothing alone", names);
    if (isMachineReachable(peer))
        return;
    problem.nextStep = Message::tr(
        "Bring %2 back. If you cannot, make sure that it is off, then force quorum on %1", names);
    problem.remedy = VerbKind::LowerVotes;
}

Problem lostQuorumProblem(const NodeFact<QuorumState> &node, const ClusterSnapshot &snapshot,
                          const QDateTime &now)
{
    const NodeName &name = node.machine.name;
    const NodeName peer = peerOf(snapshot, name);
    const bool peerOff = !peer.isEmpty() && isConfirmedOff(machineOf(snapshot, peer), snapshot);
    const bool keepsGuests = keepsGuestsWithoutQuorum(node.machine, snapshot);
    const Message effect = keepsGuests
        ? Message::tr("its guests keep running, but none can be started or changed")
        : kindOf(snapshot).words().withoutQuorum;
    Problem problem{.kind = ProblemKind::QuorumLost,
                    .subject = name.text(),
                    .state = keepsGuests ? VerdictState::Warning : VerdictState::Bad,
                    .consequence = effect,
                    .evidence = {node.evidence},
                    .summary = Message::tr("%1 has no quorum (%2 of %3 votes): %4",
                                           {name.text(), qint64(node.reported.totalVotes),
                                            qint64(node.reported.quorum), MessageList{effect}}),
                    .nextStep = peerOff
                        ? Message::tr("%1 is powered off. Power it on, or force quorum on %2",
                                      {peer.text(), name.text()})
                        : lostQuorumNextStep(snapshot, now, name),
                    .remedy = peerOff ? VerbKind::LowerVotes : Remedy(),
                    .node = name};
    const CorosyncQuorum *corosync = freshFact(node.machine, node.machine.corosync);
    if (corosync && corosync->votes && corosync->votes->flags.contains(u"WaitForAll")
        && node.reported.totalVotes >= node.reported.quorum && !peer.isEmpty())
        describeWaitForAll(problem, machineOf(snapshot, peer));
    return problem;
}

bool hasLostContact(const Machine &machine)
{
    const ContactState state = machine.contact.state;
    return machine.kind == MachineKind::Node
        && (state == ContactState::Silent || state == ContactState::Lost
            || state == ContactState::Refused);
}

Problem unreachableClusterProblem()
{
    return {.kind = ProblemKind::ClusterUnreachable,
            .consequence = Message::tr("no node is reachable"),
            .nextStep = Message::tr("Check the power and the network of the site")};
}

bool areAllNodesConfirmedOff(const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    return nodes.size() > 1 && std::ranges::all_of(nodes, [&snapshot](const NodeName &name) {
               return isConfirmedOff(machineOf(snapshot, name), snapshot);
           });
}

// The BMCs prove the outage. It is only a warning if this console has ordered it.
Problem poweredOffClusterProblem(const ClusterSnapshot &snapshot)
{
    const bool isOrdered = std::ranges::all_of(nodesOf(snapshot), [&](const NodeName &name) {
        return commandedState(machineOf(snapshot, name), snapshot) == CommandedState::Off;
    });
    // Only a console that has watched both nodes knows which one stopped last.
    const bool hasSeenBoth = std::ranges::all_of(nodesOf(snapshot), [&](const NodeName &name) {
        return machineOf(snapshot, name).quorum.value.has_value();
    });
    return {.kind = ProblemKind::ClusterUnreachable,
            .verdict = VerdictKind::Service,
            .state = isOrdered ? VerdictState::Warning : VerdictState::Bad,
            .title = Message::tr("Both nodes are powered off"),
            .consequence = Message::tr("their BMCs report power off, so all services are down"),
            .nextStep = Message::tr(
                "Run “Start the whole cluster”, beginning with the node that stopped last"),
            .remedy = hasSeenBoth ? VerbKind::ColdStart : Remedy()};
}

Problem lostQuorumServerProblem(const ClusterSnapshot &snapshot)
{
    const Machine *server = firstWith(snapshot.machines, &Machine::kind, MachineKind::QuorumServer);
    Problem problem{
        .kind = ProblemKind::QuorumServerLost,
        .consequence
        = Message::tr("no node has its vote, so the failure of either node would stop the cluster"),
        .nextStep = Message::tr("Check the quorum server and the network to it")};
    if (server) {
        problem.node = server->name;
        problem.subject = server->name.text();
    }
    for (const NodeFact<QuorumState> &node : reportsOfFact(snapshot, &Machine::quorum))
        problem.evidence << node.evidence;
    return problem;
}

std::optional<Problem> separatedNodesProblem(const ClusterSnapshot &snapshot)
{
    if (!areNodesSeparated(snapshot))
        return std::nullopt;
    Problem problem{.kind = ProblemKind::NodesSeparated,
                    .consequence
                    = Message::tr("both nodes have quorum, and each considers the other one gone"),
                    .nextStep = Message::tr("Restore the cluster link, or power off one node")};
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &node = machineOf(snapshot, name);
        if (!reportsQuorum(node))
            return std::nullopt;
        problem.evidence << node.members.evidence;
    }
    return problem;
}

Problem maintenanceProblem(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const bool isCluster = node.isEmpty();
    Problem problem{.kind
                    = isCluster ? ProblemKind::ClusterMaintenance : ProblemKind::NodeMaintenance,
                    .subject = node.text(),
                    .remedy = isCluster ? VerbKind::ArmHa : VerbKind::EndMaintenance,
                    .node = node};
    kindOf(snapshot).describeMaintenance(problem, snapshot);
    if (isCluster)
        return problem;
    const Machine &machine = machineOf(snapshot, node);
    const bool isAway = !isMachineReachable(machine) || hasLeftCluster(machine, snapshot);
    problem.nextStep = isAway
        ? Message::tr("Bring %1 back, then end its maintenance", {node.text()})
        : Message::tr("End the maintenance when the work is done");
    return problem;
}
} // namespace

Problems lostQuorumProblems(const ClusterSnapshot &snapshot, const QDateTime &now)
{
    Problems problems;
    for (const NodeFact<QuorumState> &node : reportsOfFact(snapshot, &Machine::quorum)) {
        if (!node.reported.quorate && !isRejoining(node.machine, snapshot)
            && !kindOf(snapshot).ignoresQuorum(node.machine.name, snapshot))
            problems << lostQuorumProblem(node, snapshot, now);
    }
    return problems;
}

Problems clusterProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    if (reachableNodeCount(snapshot) == 0 && firstOf(snapshot.machines, hasLostContact))
        problems << (areAllNodesConfirmedOff(snapshot) ? poweredOffClusterProblem(snapshot)
                                                       : unreachableClusterProblem());
    if (expectsQuorumServer(snapshot) && countNodesByServerVote(snapshot, true) == 0
        && countNodesByServerVote(snapshot, false) > 0)
        problems << lostQuorumServerProblem(snapshot);
    for (const std::optional<Problem> &problem :
         {forcedQuorumProblem(snapshot), separatedNodesProblem(snapshot)}) {
        if (problem)
            problems << *problem;
    }
    return problems;
}

Problems maintenanceProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    if (const HaStatus *ha = mostReliableHaStatus(snapshot); ha && ha->disarmed)
        problems << maintenanceProblem({}, snapshot);
    for (const NodeName &node : nodesOf(snapshot)) {
        if (kindOf(snapshot).isInMaintenance(node, snapshot))
            problems << maintenanceProblem(node, snapshot);
    }
    return problems;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/readerproblems.h"

#include "core/base/messagecatalog.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/affectednode.h"
#include "core/model/health/problem.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// A probe that failed while the daemons were starting has run again by then.
constexpr std::chrono::minutes probesRecoverAfterBootWithin{5};

// A reply that is late or lost says nothing about the tool, unlike the machine's own time limit.
bool isFailureOfTool(const Error &error)
{
    return error.kind == ErrorKind::CommandFailed || error.kind == ErrorKind::ParseFailed
        || (error.kind == ErrorKind::Timeout
            && codeOf(error.what) == codeOf(Message::tr("The command timed out on %1")));
}

// The failed probes of a machine that no problem quotes yet.
struct UnreportedFailures {
    const Problems &problems;
    QList<EvidenceRef> evidence = {};
    MessageList reasons = {};

    template <typename... T> void check(const Observed<T> &...facts)
    {
        (add(facts.error, facts.evidence), ...);
    }

    void add(const std::optional<Error> &error, const EvidenceRef &output)
    {
        if (!error || !isFailureOfTool(*error) || evidence.contains(output))
            return;
        const auto reportsFailure = [&output](const Problem &problem) {
            return problem.evidence.contains(output) && !isCheckResult(problem.kind);
        };
        if (std::ranges::any_of(problems, reportsFailure))
            return;
        evidence << output;
        reasons << Message::tr("%1 (%2)", {MessageList{error->what}, output.probe.text()});
    }
};

bool hasSettledDaemons(const Machine &machine)
{
    const Uptime *uptime = freshFact(machine, machine.uptime);
    return uptime && uptime->up >= probesRecoverAfterBootWithin;
}

// The facts that a verdict needs are not listed, because it is unknown without them. Neither are
// those that a healthy machine may lack, such as the link statistics of corosync 2.
void checkNodeFacts(UnreportedFailures &failures, const Machine &node)
{
    failures.check(node.interfaces, node.hostSettings, node.nodeConfiguration, node.logicalVolumes);
    const DrbdStatus *drbd = freshFact(node, node.drbd);
    if (drbd && !drbd->resources.isEmpty())
        failures.check(node.drbdNames, node.drbdConfig, node.drbdGenerations, node.drbdLog,
                       node.splitPolicies, node.fileSystems);
    const QuorumState *quorum = freshFact(node, node.quorum);
    if (!quorum || !quorum->quorate || !hasSettledDaemons(node))
        return;
    failures.check(node.corosyncLinks, node.corosyncVersions, node.bootGuests, node.guestTasks,
                   node.pveTasks, node.pveBackupJobs, node.qemuStates);
    if (freshFact(node, node.ha))
        failures.check(node.pacemakerConfig, node.pacemakerPins, node.sbd);
}

// The server may have the tools of both kinds of vote, and run only one of them.
void checkQuorumServerFacts(UnreportedFailures &failures, const Machine &server,
                            const ClusterSnapshot &snapshot)
{
    failures.check(server.interfaces);
    if (!hasSettledDaemons(server) || !snapshot.configuration)
        return;
    if (snapshot.configuration->quorumServer)
        failures.check(server.qnetd);
    else if (snapshot.configuration->quorumDisk)
        failures.check(server.iscsiTargets);
}

std::optional<Problem> failedProbesAdvice(const Machine &machine, const Problems &problems,
                                          const ClusterSnapshot &snapshot)
{
    UnreportedFailures failures{problems};
    if (machine.kind == MachineKind::QuorumServer)
        checkQuorumServerFacts(failures, machine, snapshot);
    else if (!loginLacksRights(machine))
        checkNodeFacts(failures, machine);
    if (failures.reasons.isEmpty())
        return std::nullopt;
    const QString name = machine.name.text();
    return Problem{.kind = ProblemKind::MachineUnreadable,
                   .subject = u"probes@"_s + name,
                   .name = name,
                   .state = VerdictState::Ok,
                   .title = Message::tr("Some checks fail on %1", {name}),
                   .consequence
                   = Message::tr("%1. A fault there may go unnoticed", {failures.reasons}),
                   .evidence = failures.evidence,
                   .nextStep = Message::tr("Read the output of each probe, and repair its tool or "
                                           "the rights of the login"),
                   .node = machine.name};
}

Problem unreadableMachineProblem(const Machine &machine, const Error &error)
{
    const QString name = machine.name.text();
    return {.kind = ProblemKind::MachineUnreadable,
            .subject = name,
            .consequence = Message::tr("its state is not monitored"),
            .nextStep = Message::tr("Log in to %1 with the same account, and check its shell, its "
                                    "startup files and sudo",
                                    {name}),
            .node = machine.kind == MachineKind::Node ? machine.name : NodeName(),
            .cause = error.what};
}

// systemd turns away every account but root meanwhile, with one of these messages.
bool isBootingOrStopping(const Error &error)
{
    return error.detail.contains(u"System is booting up")
        || error.detail.contains(u"System is going down");
}

bool isReportedAsAway(const Machine &machine, const Problems &problems)
{
    return std::ranges::any_of(problems, [&machine](const Problem &problem) {
        if (machine.kind == MachineKind::QuorumServer)
            return problem.kind == ProblemKind::QuorumServerLost;
        return isNodeProblem(problem.kind) && affectedNodeOf(problem) == machine.name;
    });
}
} // namespace

Problems readerProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const Machine &machine : snapshot.machines) {
        if (machine.kind != MachineKind::Node || !isMachineReachable(machine)
            || !machine.providers.contains(shellReaderId))
            continue;
        problems << makeProblem(
            ProblemKind::NoPerl, machine.name.text(),
            Message::tr("Perl is missing or does not work on %1, so its state is updated slowly",
                        {machine.name.text()}));
        problems.last().nextStep
            = Message::tr("Install or repair Perl 5.10 or later, then reopen the cluster");
    }
    return problems;
}

bool canBeQueried(const Machine &machine)
{
    return isMachineReachable(machine) && !machine.contact.error;
}

void addUnreadableProblems(Problems &problems, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        if (!isMachineReachable(machine) || isReportedAsAway(machine, problems))
            continue;
        if (const std::optional<Error> &error = machine.contact.error) {
            if (!isBootingOrStopping(*error))
                problems << unreadableMachineProblem(machine, *error);
        } else if (const auto advice = failedProbesAdvice(machine, problems, snapshot)) {
            problems << *advice;
        }
    }
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncstack.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/missedactivation.h"
#include "core/model/health/problem.h"
#include "core/parse/corosync.h"
#include "core/parse/corosyncconf.h"
#include "core/stack/corosync/corosyncactivation.h"
#include "core/stack/corosync/corosyncproblems.h"

namespace Core
{
namespace
{
// corosync keeps listing a removed device, with 0 votes, until it restarts.
bool isQdeviceRemoved(const CorosyncQuorum &quorum, const ClusterConfig *file)
{
    return file && !file->quorumServer && (!quorum.qdevice || quorum.qdevice->votes == 0);
}

// Both ends report a link, and each node reports the other's votes, so duplicates are dropped.
void addVoteAndLinkProblems(Problems &problems, const Machine &node)
{
    Problems ofNode;
    const CorosyncQuorum *quorum = freshFact(node, node.corosync);
    if (quorum && !isQdeviceRemoved(*quorum, freshFact(node, node.configuration)))
        ofNode = missingVoteProblems(*quorum, node.corosync.evidence);
    const auto isAlreadyListed
        = [&problems](ProblemKind kind) { return firstWith(problems, &Problem::kind, kind); };
    const CorosyncLinks *links = freshFact(node, node.corosyncLinks);
    if (links && !isAlreadyListed(ProblemKind::LinkDown))
        ofNode << downLinkProblems(*links, node.corosyncLinks.evidence);
    const CorosyncLinkStats *stats = freshFact(node, node.corosyncLinkStats);
    if (stats && !isAlreadyListed(ProblemKind::LinkFlapping))
        ofNode << lostLinkProblems(*stats, node.corosyncLinkStats.evidence);
    for (const Problem &problem : std::as_const(ofNode)) {
        if (!firstWith(problems, &Problem::consequence, problem.consequence))
            problems << problem;
    }
}

// Explains from the quorum server's own report why the nodes do not get its vote.
void addQuorumServerProblems(Problems &problems, const Machine &server,
                             const ClusterSnapshot &snapshot)
{
    const bool missed = firstWith(problems, &Problem::kind, ProblemKind::NoThirdVote);
    if (!missed || server.kind != MachineKind::QuorumServer || !isMachineReachable(server))
        return;
    const std::optional<Error> &error = server.qnetd.error;
    if (error && error->kind == ErrorKind::CommandFailed)
        problems << makeProblem(ProblemKind::QuorumServiceFailed, server.name.text(), error->what,
                                server.qnetd.evidence);
    const QnetdClusters *servedClusters = freshFact(server, server.qnetd);
    if (servedClusters && !snapshot.clusterName.isEmpty()
        && !servedClusters->names.contains(snapshot.clusterName))
        problems << makeProblem(
            ProblemKind::QuorumServiceFailed, snapshot.clusterName,
            Message::tr("No node of cluster %1 is connected to corosync-qnetd on %2",
                        {snapshot.clusterName, server.name.text()}),
            server.qnetd.evidence);
}

// A file that corosync rejected would otherwise go unnoticed until its next start.
void addConfigDriftProblems(Problems &problems, const Machine &node)
{
    const QuorumState *quorum = freshFact(node, node.quorum);
    const ClusterConfig *file = freshFact(node, node.configuration);
    const CorosyncVersions *running = freshFact(node, node.corosyncVersions);
    if (isMachineReachable(node) && node.configuration.error
        && node.configuration.error->kind == ErrorKind::ParseFailed)
        problems << makeProblem(ProblemKind::CorosyncConfBroken, node.name.text(),
                                Message::tr("corosync.conf on %1 is invalid. corosync is still "
                                            "running, but its next start will fail",
                                            {node.name.text()}),
                                node.configuration.evidence);
    else if (quorum && file && quorum->configVersion > 0 && file->version
             && *file->version != quint32(quorum->configVersion))
        problems << makeProblem(
            ProblemKind::CorosyncConfNotLoaded, node.name.text(),
            Message::tr(
                "%1 has loaded version %2 of corosync.conf, but the file on disk is version %3",
                {node.name.text(), qint64(quorum->configVersion), qint64(*file->version)}),
            node.configuration.evidence);
    else if (running && running->token && file && file->totemToken && file->nodes.size() == 2
             && running->token != file->totemToken)
        problems << makeProblem(
            ProblemKind::CorosyncConfNotLoaded, node.name.text(),
            Message::tr("%1 uses a token timeout of %2, but corosync.conf has %3. To load "
                        "the file, run “corosync-cfgtool -R”",
                        {node.name.text(), *running->token, *file->totemToken}),
            node.corosyncVersions.evidence);
    else if (running && running->consensus && file && file->totemConsensus
             && file->totemConsensus->count() > 0 && running->consensus != file->totemConsensus)
        problems << makeProblem(
            ProblemKind::CorosyncConfNotLoaded, node.name.text(),
            Message::tr("%1 uses a consensus timeout of %2, but corosync.conf has %3. To load "
                        "the file, run “corosync-cfgtool -R”",
                        {node.name.text(), *running->consensus, *file->totemConsensus}),
            node.corosyncVersions.evidence);
}

void addMissedVersionProblem(Problems &problems, const Machine &node,
                             const ClusterSnapshot &snapshot)
{
    const std::optional<int> version = missedVersion(node.name, snapshot);
    if (!version)
        return;
    problems << makeProblem(
        ProblemKind::CorosyncConfMissed, node.name.text(),
        Message::tr(
            "%1 cannot rejoin without version %2 of corosync.conf. Run this command on it: %3",
            {node.name.text(), qint64(*version), corosyncRejoinCommand(node.name, snapshot)}),
        node.configuration.evidence);
}
} // namespace

Problems CorosyncStack::checks(const ClusterSnapshot &snapshot) const
{
    Problems problems;
    for (const Machine &machine : snapshot.machines) {
        addVoteAndLinkProblems(problems, machine);
        if (machine.providers.contains(QStringLiteral("corosync")))
            addConfigDriftProblems(problems, machine);
        addMissedVersionProblem(problems, machine, snapshot);
    }
    for (const Machine &machine : snapshot.machines)
        addQuorumServerProblems(problems, machine, snapshot);
    return problems;
}

ActionPlan CorosyncStack::planActivation(const ActivationRequest &request,
                                         const ClusterSnapshot &snapshot) const
{
    return planCorosyncActivation(request, snapshot);
}

Expected<Peers> CorosyncStack::peersFromCorosyncConf(const QByteArray &conf)
{
    return parseCorosyncConf(conf).map([](const ClusterConfig &config) {
        return Peers{config,
                     {},
                     config.quorumServer ? config.quorumServer->host : QString(),
                     {Message::tr("The cluster configuration lists no BMC. To monitor and control "
                                  "node power, enter login@address in the BMC field.")}};
    });
}

NodeName CorosyncStack::nodeWithOwnId(const ClusterConfig &config, const QByteArray &output)
{
    const quint32 id = parseQuorumtool(output).value_or(CorosyncQuorum()).nodeId;
    for (const ConfiguredNode &node : config.nodes) {
        if (id != 0 && quint32(node.id) == id)
            return node.name;
    }
    return {};
}

// The token may have been waiting for a fifth of its timeout already. The consensus timeout
// follows, which is 1.2 token timeouts by default (corosync.conf(5)).
TimeRange CorosyncStack::nodeLossDetectionTime(const ClusterConfig &config)
{
    const auto shortest = config.totemToken.value_or(std::chrono::seconds(1)); // corosync 2
    const auto longest = config.totemToken.value_or(std::chrono::seconds(3));
    return {shortest * 8 / 10 + config.totemConsensus.value_or(shortest * 12 / 10),
            longest + config.totemConsensus.value_or(longest * 12 / 10)};
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/loadedconfig.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"

#include <algorithm>

namespace Core
{
namespace
{
void applyStartupSettings(ClusterConfig &config, DaemonRole role, const ClusterConfig &old)
{
    if (role == DaemonRole::Membership) {
        config.totemToken = old.totemToken;
        config.totemConsensus = old.totemConsensus;
        config.postFailDelay = old.postFailDelay;
        if (config.quorumDisk && old.quorumDisk)
            config.quorumDisk->voteTimeout = old.quorumDisk->voteTimeout;
    } else if (config.quorumDisk && old.quorumDisk) {
        QuorumDisk disk = *old.quorumDisk;
        disk.voteTimeout = config.quorumDisk->voteTimeout;
        config.quorumDisk = disk;
    } else if (config.quorumServer && old.quorumServer) {
        config.quorumServer = old.quorumServer;
    }
}

// With master_wins in effect, one node has the vote. This also reveals an edit made by hand.
bool votesContradictMasterWins(const ClusterSnapshot &snapshot)
{
    if (!snapshot.configuration || !snapshot.configuration->quorumDisk
        || !hasMasterWins(*snapshot.configuration->quorumDisk))
        return false;
    const auto hasVote = [](const NodeFact<QuorumState> &node) {
        return node.reported.quorumDeviceVotes.value_or(0) > 0;
    };
    return std::ranges::count_if(reportsOfFact(snapshot, &Machine::quorum), hasVote) > 1;
}

Problem pendingRestartProblem(const NodeName &node, const QList<StartupSettings> &daemons)
{
    Problem problem{.kind = ProblemKind::RestartPending, .subject = node.text(), .node = node};
    MessageList changes;
    for (const StartupSettings &daemon : daemons) {
        changes << daemon.changes;
        problem.evidence << daemon.evidence;
    }
    problem.consequence = Message::tr("Not in effect yet: %1", {changes});
    if (std::ranges::any_of(daemons, &StartupSettings::needsClusterStop)) {
        problem.nextStep = Message::tr("Stop the whole cluster, then start it again");
    } else {
        problem.nextStep = Message::tr("Restart the cluster services, one node at a time");
        problem.remedy = VerbKind::RestartDaemons;
    }
    return problem;
}
} // namespace

// It is on by default unless the disk has explicit votes, and off if the disk has heuristics.
bool hasMasterWins(const QuorumDisk &disk)
{
    return disk.heuristics == 0 && (!disk.votes || disk.masterWins.value_or(false));
}

std::optional<ClusterConfig> loadedConfigOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    if (!snapshot.configuration)
        return std::nullopt;
    ClusterConfig config = *snapshot.configuration;
    const Machine &machine = machineOf(snapshot, node);
    for (const StartupSettings &daemon :
         machine.startupSettings.value.value_or(QList<StartupSettings>())) {
        if (daemon.config)
            applyStartupSettings(config, daemon.role, *daemon.config);
    }
    if (const CorosyncVersions *running = freshFact(machine, machine.corosyncVersions);
        running && running->token) {
        config.totemToken = running->token;
        config.totemConsensus = running->consensus;
    }
    if (config.quorumDisk && votesContradictMasterWins(snapshot)) {
        config.quorumDisk->masterWins = false;
        config.quorumDisk->votes = config.quorumDisk->votes.value_or(1);
    }
    return config;
}

QList<StartupSettings> pendingRestartsOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, node);
    if (!freshFact(machine, machine.quorum))
        return {};
    QList<StartupSettings> daemons
        = machine.startupSettings.value.value_or(QList<StartupSettings>());
    daemons.removeIf([](const StartupSettings &daemon) { return daemon.changes.isEmpty(); });
    for (StartupSettings &daemon : daemons)
        daemon.evidence = machine.startupSettings.evidence;
    // The votes do not show which node has the old value, but a saved copy does.
    const bool isTracked = std::ranges::any_of(snapshot.machines, [](const Machine &candidate) {
        return candidate.startupSettings.value
            && firstWith(*candidate.startupSettings.value, &StartupSettings::role,
                         DaemonRole::ThirdVote);
    });
    // A restart is certain to help only if the file sets master_wins explicitly.
    if (!isTracked && votesContradictMasterWins(snapshot)
        && snapshot.configuration->quorumDisk->masterWins == true)
        daemons << StartupSettings{
            .role = DaemonRole::ThirdVote,
            .changes
            = {Message::tr("master_wins (both nodes still have the vote of the quorum disk)")},
            .evidence = machine.quorum.evidence};
    return daemons;
}

Problems pendingRestartProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const NodeName &node : nodesOf(snapshot)) {
        if (const QList<StartupSettings> daemons = pendingRestartsOn(node, snapshot);
            !daemons.isEmpty())
            problems << pendingRestartProblem(node, daemons);
    }
    return problems;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/forcedquorum.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/quorumnode.h"

namespace Core
{
namespace
{
bool isAnsweringQuorumServer(const Machine &machine)
{
    return machine.kind == MachineKind::QuorumServer && isMachineReachable(machine);
}
} // namespace

bool isQuorumForced(const Machine &node)
{
    const CorosyncQuorum *quorum = freshFact(node, node.corosync);
    const ClusterConfig *config = freshFact(node, node.configuration);
    if (!quorum || !quorum->quorate || !quorum->votes || !config)
        return false;
    // With these options corosync lowers the expected votes by itself.
    if (quorum->votes->flags.contains(u"LastManStanding")
        || quorum->votes->flags.contains(u"AllowDownscale"))
        return false;
    int nodeVotes = 0;
    for (const ConfiguredNode &configured : config->nodes)
        nodeVotes += configured.votes;
    return int(quorum->votes->expected) < config->expectedVotes.value_or(nodeVotes)
        && quorum->nodes.size() < config->nodes.size();
}

bool isQdeviceStopped(const Machine &node)
{
    const CorosyncQuorum *quorum = freshFact(node, node.corosync);
    const ClusterConfig *config = freshFact(node, node.configuration);
    if (!quorum || !config || !config->quorumServer)
        return false;
    const CorosyncNode *self = firstWith(quorum->nodes, &CorosyncNode::local, true);
    return self && !(self->qdevice && self->qdevice->registered && self->qdevice->alive);
}

void offerVotesAfterForcedQuorum(Problems &problems, const ClusterSnapshot &snapshot)
{
    const Machine *node = firstOf(snapshot.machines, [](const Machine &machine) {
        const CorosyncQuorum *quorum = freshFact(machine, machine.corosync);
        return quorum && quorum->qdevice && quorum->qdevice->votes == 0 && isQdeviceStopped(machine)
            && !isQuorumForced(machine);
    });
    for (Problem &problem : problems) {
        if (!node || problem.kind != ProblemKind::NoThirdVote)
            continue;
        problem.remedy = VerbKind::RestoreVotes;
        problem.node = node->name;
        problem.nextStep = Message::tr("Restore the votes on %1", {node->name.text()});
    }
}

std::optional<Problem> forcedQuorumProblem(const ClusterSnapshot &snapshot)
{
    const Machine *node = firstOf(snapshot.machines, isQuorumForced);
    if (!node)
        return std::nullopt;
    const QList<Argument> names{node->name.text(), otherNodesText(node->name, snapshot)};
    return Problem{
        .kind = ProblemKind::QuorumForced,
        .subject = node->name.text(),
        .title = problemTitle(ProblemKind::QuorumForced, names.first(1)),
        .consequence = Message::tr("nothing prevents a split brain"),
        .evidence = {node->corosync.evidence},
        .summary
        = Message::tr("Quorum is forced on %1: no protection against a split brain", names),
        .nextStep = isQdeviceStopped(*node)
            ? Message::tr("Power on %2 only when it can reach %1, then restore the votes on %1",
                          names)
            : Message::tr("Power on %2 only when it can reach %1", names),
        // Alone and without the quorum server's vote, the node would lose its quorum again.
        .remedy
        = firstOf(snapshot.machines, isAnsweringQuorumServer) ? VerbKind::RestoreVotes : Remedy(),
        .node = node->name};
}
} // namespace Core

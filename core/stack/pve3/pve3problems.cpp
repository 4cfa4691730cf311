// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/pve3problems.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/missedactivation.h"
#include "core/model/health/problem.h"
#include "core/model/prediction/isolatedvote.h"

namespace Core
{
namespace
{
Problems voteTimeoutProblems(const ClusterSnapshot &snapshot)
{
    const std::vector<NodeFact<ClusterConfig>> nodes
        = reportsOfFact(snapshot, &Machine::configuration);
    if (nodes.empty() || !snapshot.configuration || !hasUnsafeVoteTimeout(*snapshot.configuration))
        return {};
    return {makeProblem(
        ProblemKind::SlowQuorumPoll, {},
        Message::tr("An isolated node can fence the healthy one, because quorum_dev_poll "
                    "is too long. Apply the fix from the Configuration page or “binomectl "
                    "lint”, activate the file, then restart cman on each node"),
        nodes.front().evidence)};
}
} // namespace

Problems cmanProblems(const ClusterSnapshot &snapshot)
{
    Problems problems = voteTimeoutProblems(snapshot);
    for (const NodeName &node : nodesOf(snapshot)) {
        if (isHalfJoined(node, snapshot))
            problems << makeProblem(ProblemKind::HalfJoined, node.text(),
                                    halfJoinedAdvice(node, snapshot),
                                    machineOf(snapshot, node).members.evidence);
    }
    return problems;
}
} // namespace Core

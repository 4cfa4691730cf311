// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/pve3findings.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/missedactivation.h"
#include "core/model/prediction/isolatedvote.h"

namespace Core
{
namespace
{
QList<Finding> voteTimeoutFindings(const ClusterSnapshot &snapshot)
{
    const std::vector<NodeFact<ClusterConfig>> nodes
        = reportsOfFact(snapshot, &Machine::configuration);
    if (nodes.empty() || !snapshot.configuration || !hasUnsafeVoteTimeout(*snapshot.configuration))
        return {};
    return {
        {.id = QStringLiteral("qdisk.poll"),
         .severity = Severity::Warning,
         .text = Message::tr("An isolated node can fence the healthy one, because quorum_dev_poll "
                             "is too long. Apply the fix from the Configuration page or “binomectl "
                             "lint”, activate the file, then restart cman on each node"),
         .evidence = {nodes.front().evidence}}};
}
} // namespace

QList<Finding> cmanFindings(const ClusterSnapshot &snapshot)
{
    QList<Finding> findings = voteTimeoutFindings(snapshot);
    for (const NodeName &node : nodesOf(snapshot)) {
        if (isHalfJoined(node, snapshot))
            findings << Finding{.id = QStringLiteral("cman.halfjoined"),
                                .severity = Severity::Error,
                                .text = halfJoinedAdvice(node, snapshot),
                                .evidence = {machineOf(snapshot, node).members.evidence},
                                .about = node};
    }
    return findings;
}
} // namespace Core

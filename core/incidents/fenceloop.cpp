// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/fenceloop.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/health/clusterproblems.h"
#include "core/model/health/nodeproblems.h"
#include "core/model/health/raised.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype lossesInLoop = 3;
constexpr std::chrono::seconds longestLoopTurn{600}; // time for a server to boot and fence its peer

bool isNodeLoss(const Problem &problem)
{
    return problem.kind == ProblemKind::Fencing || problem.kind == ProblemKind::NodeLost;
}

bool isWithinOneLoopCycle(const QDateTime &loss, const QDateTime &now)
{
    return loss.secsTo(now) <= longestLoopTurn.count();
}

bool haveRejoined(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(nodesOf(snapshot), [&snapshot](const NodeName &name) {
        const QuorumState *quorum = freshFact(snapshot, name, &Machine::quorum);
        return quorum && pairMemberCountOf(machineOf(snapshot, name), snapshot) > 1;
    });
}
} // namespace

void FenceLoop::record(const ClusterSnapshot &snapshot, const QList<GuestView> &guests,
                       const QDateTime &now)
{
    const std::optional<Problem> current
        = urgentProblem(lostQuorumProblems(snapshot, now) + nodeProblems(snapshot, guests, now));
    const bool stoppedByUser = current && current->kind == ProblemKind::SwitchedOff;
    const bool expired = !m_losses.isEmpty() && !isWithinOneLoopCycle(m_losses.last().at, now);
    if (stoppedByUser || expired || haveRejoined(snapshot))
        m_losses.clear();
    if (!current || !isNodeLoss(*current))
        return;
    if (m_losses.isEmpty() || m_losses.last().node != current->node)
        m_losses << Loss{current->node, now};
    if (m_losses.size() > lossesInLoop)
        m_losses.removeFirst();
}

Problems FenceLoop::problems(const QDateTime &now) const
{
    if (m_losses.size() < lossesInLoop || !isWithinOneLoopCycle(m_losses.last().at, now))
        return {};
    const NodeName victim = m_losses.last().node;
    return raiseProblems({{.kind = ProblemKind::FenceLoop,
                           .consequence = Message::tr("every turn restarts all guests"),
                           .summary = Message::tr("Fence loop: the nodes keep fencing each other"),
                           .nextStep = Message::tr(
                               "Power off %1 until the cluster link is repaired", {victim.text()}),
                           .remedy = VerbKind::PowerOff,
                           .node = victim}});
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/drbd9problems.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/problem.h"
#include "core/model/prediction/drbd9survival.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
bool lacksTiebreaker(const Machine &node, const DrbdResource &side, const ClusterSnapshot &snapshot)
{
    if (side.role != Role::Primary || side.lacksQuorum || !isConnected(connectionOf(side)))
        return false;
    const std::optional<GuestFate> obstacle = drbdQuorumObstacle(node, side, snapshot);
    return obstacle && obstacle->fate == Fate::StaysDown;
}
} // namespace

Problems drbdQuorumProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const NodeFact<DrbdStatus> &node : reportsOfFact(snapshot, &Machine::drbd)) {
        const QList<DrbdResource> sides = node.reported.resources + node.reported.clients;
        for (const DrbdResource &side : sides) {
            if (lacksTiebreaker(node.machine, side, snapshot)
                && !firstWith(problems, &Problem::subject, side.name.text()))
                problems << makeProblem(
                    ProblemKind::NoTiebreaker, side.name.text(),
                    Message::tr("the loss of either node, or of their link, would block its I/O"),
                    node.evidence);
            const bool isListedAsSuspended
                = side.flags.startsWith(u's') && !node.reported.clients.contains(side);
            if (!side.lacksQuorum || side.role != Role::Primary || isListedAsSuspended)
                continue;
            const QString name = nameOf(side).text();
            problems << Problem{
                .kind = ProblemKind::IoSuspended,
                .subject = name + u'@' + node.machine.name.text(),
                .title = Message::tr("No DRBD quorum for %1", {name}),
                .consequence
                = Message::tr("DRBD blocks all reads and writes on %1", {node.machine.name.text()}),
                .evidence = {node.evidence},
                .nextStep
                = Message::tr("Restore the connection to the other node or to the tiebreaker"),
                .node = node.machine.name,
                .resource = nameOf(side)};
        }
    }
    return problems;
}

std::optional<Problem> singleCopyProblem(const ReplicationView &view,
                                         const ClusterSnapshot &snapshot)
{
    if (view.sides.size() != 1 || view.sides.first().disk != DiskState::UpToDate
        || firstWith(view.sides.first().peers, &DrbdPeer::disk, DiskState::UpToDate))
        return std::nullopt;
    const NodeName holder = view.sides.firstKey();
    const DrbdStatus *peer = freshFact(snapshot, peerOf(snapshot, holder), &Machine::drbd);
    if (!peer || !firstWith(peer->clients, &DrbdResource::name, view.sides.first().name))
        return std::nullopt;
    Problem problem = makeProblem(ProblemKind::SingleCopy, view.name.text(),
                                  Message::tr("only %1 has a disk for it", {holder.text()}),
                                  view.evidence.value(0));
    problem.resource = view.name;
    return problem;
}
} // namespace Core

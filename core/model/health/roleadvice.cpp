// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/roleadvice.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/newsystem.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
namespace
{
// The node's side of a volume, if it is UpToDate in that role and only a person changes the role.
const DrbdResource *sideInRole(Role role, const QString &volume, const NodeName &node,
                               const ClusterSnapshot &snapshot)
{
    const DrbdStatus *status = freshFact(snapshot, node, &Machine::drbd);
    if (!status || !kindOf(snapshot).hasFenceDomain())
        return nullptr;
    return firstOf(status->resources, [&](const DrbdResource &side) {
        return nameOf(side).text() == volume && side.role == role
            && side.disk == DiskState::UpToDate;
    });
}

void offerRole(Problem &problem, VerbKind remedy, const DrbdResource &side, const NodeName &node)
{
    problem.remedy = remedy;
    problem.node = node;
    problem.resource = side.name;
}

bool allowsTwoPrimaries(const ResourceName &resource, const NodeName &node,
                        const ClusterSnapshot &snapshot)
{
    const DrbdConfig *files = freshFact(snapshot, node, &Machine::drbdConfig);
    const DrbdResourceConfig *config = files ? resourceNamed(*files, resource) : nullptr;
    return config && isSet(*config, QStringLiteral("net/allow-two-primaries"));
}

void offerPromotion(Problems &problems, const DrbdResource &side, const NodeName &node,
                    const ClusterSnapshot &snapshot)
{
    const QList<int> guests = resourceUseOf(snapshot, side.name, side.minor).guests;
    for (Problem &problem : problems) {
        if (problem.kind != ProblemKind::GuestCannotFailOver || !guests.contains(problem.guest))
            continue;
        offerRole(problem, VerbKind::Primary, side, node);
        problem.nextStep = Message::tr("Make %1 Primary on %2", {side.name.text(), node.text()});
    }
}

// Advising to connect it would undo the advice to disconnect it.
void keepDisconnected(Problems &problems, const NodeName &reinstalled)
{
    for (Problem &problem : problems) {
        if (problem.kind == ProblemKind::ReplicationInterrupted && problem.remedy == Remedy::None)
            problem.nextStep
                = Message::tr("Leave it as it is until %1 is back", {reinstalled.text()});
    }
}
} // namespace

bool offerDemotion(Problem &problem, const WriteLoss &loss, const ClusterSnapshot &snapshot)
{
    const DrbdResource *side = sideInRole(Role::Primary, loss.volume, loss.startsOn, snapshot);
    if (!side)
        return false;
    const std::optional<QList<int>> running = runningGuestsOn(
        machineOf(snapshot, loss.startsOn), resourceUseOf(snapshot, side->name, side->minor));
    if (!running || !running->isEmpty())
        return false;
    offerRole(problem, VerbKind::Secondary, *side, loss.startsOn);
    problem.nextStep = Message::tr(
        "%1. First make %2 Secondary on %3, so that they wait for %4",
        {MessageList{lossText(loss)}, side->name.text(), loss.startsOn.text(), loss.node.text()});
    return true;
}

void adviseOnReinstalledNode(Problems &problems, const QList<VolumeCopies> &copies,
                             const ClusterSnapshot &snapshot)
{
    for (Problem &problem : problems) {
        const NodeName node(problem.subject);
        const NodeName peer = peerOf(snapshot, node);
        if (!isNodeProblem(problem.kind) && problem.kind != ProblemKind::NodeUnreachable)
            continue;
        if (!kindOf(snapshot).hasFenceDomain() || !hasUntrustedHostKey(machineOf(snapshot, node))
            || !isOutsideCluster(machineOf(snapshot, peer)))
            continue;
        keepDisconnected(problems, node);
        problem.nextStep = Message::tr(
            "If %1 was reinstalled, follow “Replace a node” in the manual", {node.text()});
        for (const VolumeCopies &volume : copies) {
            const DrbdResource *side = sideInRole(Role::Secondary, volume.volume, peer, snapshot);
            const OwnWrites lost = volume.on(node).ownWrites;
            if (!side || lost == OwnWrites::None)
                continue;
            offerRole(problem, VerbKind::Primary, *side, peer);
            const Message writes = lostWritesText(
                {.node = node, .since = volume.since, .isCertain = lost == OwnWrites::Certain});
            problem.nextStep
                = Message::tr("If the disks of %1 are lost, make %2 Primary on %3, which loses %4",
                              {node.text(), side->name.text(), peer.text(), MessageList{writes}});
            break;
        }
    }
}

void offerPromotions(Problems &problems, const QList<ReplicationView> &replication,
                     const ClusterSnapshot &snapshot)
{
    for (const ReplicationView &view : replication) {
        for (const auto &[node, reported] : view.sides.asKeyValueRange()) {
            if (reported.role != Role::Secondary || view.state != VerdictState::Ok)
                continue;
            const DrbdResource *side
                = sideInRole(Role::Secondary, view.name.text(), node, snapshot);
            if (side && allowsTwoPrimaries(side->name, node, snapshot))
                offerPromotion(problems, *side, node, snapshot);
        }
    }
}
} // namespace Core

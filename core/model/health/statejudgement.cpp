// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/statejudgement.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/readerproblems.h"
#include "core/model/health/replication.h"

// The indicator state of one item. Unknown is not down: a machine is never critical just because it
// is unreachable, but it is if its BMC reports it off.
namespace Core
{
namespace
{
VerdictState nodeState(const Machine &machine, const ClusterSnapshot &snapshot)
{
    const QuorumState *quorum = freshFact(machine, machine.quorum);
    if (!quorum)
        return isOutsideCluster(machine) ? VerdictState::Warning : VerdictState::Unknown;
    if (!quorum->quorate)
        return VerdictState::Bad;
    const bool isDegraded = quorum->membership != MemberState::Member
        || isDroppedByPeer(machine, snapshot) || isWithoutHaManager(machine, snapshot)
        || isOutsideFenceDomain(machine);
    return isDegraded ? VerdictState::Warning : VerdictState::Ok;
}

// The quorum server is working if a node counts its vote.
VerdictState quorumServerState(const ClusterSnapshot &snapshot)
{
    VerdictState state = VerdictState::Unknown;
    for (const NodeFact<QuorumState> &node : reportsOfFact(snapshot, &Machine::quorum)) {
        const std::optional<bool> counts = countsQuorumDisk(node.machine, snapshot);
        if (counts == false)
            return VerdictState::Warning;
        state = counts ? VerdictState::Ok : state;
    }
    return state;
}

// The workstation's path to a BMC is optional, so it is bad only if it worked before or access is
// refused. A node's path is the one that fencing uses (rule 9).
VerdictState ipmiState(const Observed<LinkEnd> &end, const Machine &machine,
                       const Observer &observer)
{
    if (!end.error)
        return end.value && end.value->up.value_or(false) ? VerdictState::Ok
                                                          : VerdictState::Unknown;
    if (std::holds_alternative<NodeName>(observer) || end.error->kind == ErrorKind::AuthRefused
        || end.error->kind == ErrorKind::Refused)
        return VerdictState::Bad;
    return machine.bmc.value(observer).value ? VerdictState::Bad : VerdictState::Unknown;
}

VerdictState stateFromLinkEnds(const Link &link, const ClusterSnapshot &snapshot)
{
    bool up = false;
    bool down = false;
    bool hasUnknownLinkEnd = false;
    for (auto end = link.ends.cbegin(); end != link.ends.cend(); ++end) {
        const bool isEndKnown = isObserverReachable(end.key(), snapshot) && end->known()
            && end->value->up.has_value();
        hasUnknownLinkEnd = hasUnknownLinkEnd || !isEndKnown;
        up = up || (isEndKnown && *end->value->up);
        down = down || (isEndKnown && !*end->value->up);
    }
    if (down)
        return up ? VerdictState::Warning : VerdictState::Bad;
    return up && !hasUnknownLinkEnd ? VerdictState::Ok : VerdictState::Unknown;
}
} // namespace

VerdictState stateOf(const Machine &machine, const ClusterSnapshot &snapshot)
{
    if (commandedState(machine, snapshot) == CommandedState::Off)
        return VerdictState::Warning; // intentional, but redundancy is still lost
    if (!isMachineReachable(machine))
        return isConfirmedOff(machine, snapshot) ? VerdictState::Bad : VerdictState::Unknown;
    const VerdictState state = machine.kind == MachineKind::QuorumServer
        ? quorumServerState(snapshot)
        : nodeState(machine, snapshot);
    return state == VerdictState::Ok && !canBeQueried(machine) ? VerdictState::Unknown : state;
}

VerdictState stateOf(const Link &link, const ClusterSnapshot &snapshot)
{
    if (link.kind == LinkKind::Ipmi && !link.ends.isEmpty()) {
        const Observer observer = link.ends.firstKey();
        return ipmiState(link.ends.first(), machineOf(snapshot, link.b), observer);
    }
    if (link.kind == LinkKind::Replication) {
        const QList<ReplicationView> views = replicationOf(snapshot);
        if (const auto *view = firstWith(views, &ReplicationView::name, link.resource))
            return view->state;
    }
    const bool dead = isKnownOff(machineOf(snapshot, link.a), snapshot)
        || isKnownOff(machineOf(snapshot, link.b), snapshot);
    return dead ? VerdictState::Unknown
                : stateFromLinkEnds(link, snapshot); // one end is powered off
}
} // namespace Core

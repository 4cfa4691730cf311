// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/plan/problemfix.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"

#include <algorithm>

namespace Core
{
namespace
{
std::optional<VerbKind> verbOfRemedy(Remedy remedy)
{
    using Row = std::pair<Remedy, VerbKind>;
    constexpr std::array verbs{
        Row{Remedy::AckFence, VerbKind::AckFence},
        Row{Remedy::LowerVotes, VerbKind::LowerVotes},
        Row{Remedy::PowerOn, VerbKind::PowerOn},
        Row{Remedy::PowerOff, VerbKind::PowerOff},
        Row{Remedy::ResetService, VerbKind::RecoverService},
        Row{Remedy::RestartDaemons, VerbKind::RestartDaemons},
        Row{Remedy::RunDrill, VerbKind::DrillPowerLoss},
        Row{Remedy::EndMaintenance, VerbKind::EndMaintenance},
        Row{Remedy::ArmHa, VerbKind::ArmHa},
        Row{Remedy::StartGuest, VerbKind::StartGuest},
        Row{Remedy::Unfreeze, VerbKind::ThawService},
        Row{Remedy::ClearConstraints, VerbKind::ClearBans},
        Row{Remedy::Replicate, VerbKind::Replicate},
        Row{Remedy::AttachDisk, VerbKind::Attach},
        Row{Remedy::RestoreVotes, VerbKind::RestoreVotes},
        Row{Remedy::JoinCluster, VerbKind::JoinCluster},
        Row{Remedy::StartCluster, VerbKind::ColdStart},
        Row{Remedy::RestoreNode, VerbKind::RestoreNode},
        Row{Remedy::PauseReplication, VerbKind::PauseReplication},
        Row{Remedy::DiscardWrites, VerbKind::DiscardWrites},
        Row{Remedy::ReplaceDisk, VerbKind::ReplaceDisk},
        Row{Remedy::StartOlderCopy, VerbKind::EnableService},
        Row{Remedy::DisableGuest, VerbKind::DisableService},
        Row{Remedy::Disconnect, VerbKind::Disconnect},
        Row{Remedy::Demote, VerbKind::Secondary},
        Row{Remedy::Promote, VerbKind::Primary},
        Row{Remedy::TakeOver, VerbKind::TakeOverGuest},
        Row{Remedy::Migrate, VerbKind::Migrate},
    };
    constexpr std::array withoutVerb{Remedy::None, Remedy::RepairSplitBrain, Remedy::ResumeJob,
                                     Remedy::AbandonJob};
    static_assert(verbs.size() + withoutVerb.size() == enumWords<Remedy>.size());
    const Row *row = firstWith(verbs, &Row::first, remedy);
    return row ? std::optional(row->second) : std::nullopt;
}

NodeName nodeForClusterWideFix(const ClusterSnapshot &snapshot)
{
    const QList<NodeName> nodes = nodesOf(snapshot);
    for (const NodeName &node : nodes) {
        if (isMachineReachable(machineOf(snapshot, node)))
            return node;
    }
    // A cold start begins with the node that stopped last.
    const auto last = std::ranges::max_element(
        nodes, {}, [&](const NodeName &node) { return machineOf(snapshot, node).contact.since; });
    return last == nodes.end() ? NodeName() : *last;
}
} // namespace

std::optional<Verb> fixOf(const Problem &problem, const ClusterSnapshot &snapshot)
{
    const std::optional<VerbKind> kind = verbOfRemedy(problem.remedy);
    if (!kind)
        return std::nullopt;
    if (kind == VerbKind::DiscardWrites)
        return Verb{.kind = *kind, .target = problem.node, .vmid = problem.guest};
    if (kind == VerbKind::StartGuest && isIdFromGuestName(problem.guest)) // a Pacemaker resource
        return Verb{.kind = VerbKind::EnableService, .vmid = problem.guest};
    if (kind == VerbKind::Migrate) {
        const GuestView guest = guestWithId(problem.guest, snapshot).value_or(GuestView());
        return Verb{
            .kind = *kind, .target = peerOf(snapshot, guest.hosts.value(0)), .vmid = guest.id};
    }
    const VerbPlace place = entryOf(*kind).place;
    if (place >= VerbPlace::AnyGuest && place <= VerbPlace::HaGuest)
        return Verb{.kind = *kind, .vmid = problem.guest};
    const bool takesResource = place == VerbPlace::DrbdSide || kind == VerbKind::ReplaceDisk;
    return Verb{.kind = *kind,
                .node = problem.node.isEmpty() ? nodeForClusterWideFix(snapshot) : problem.node,
                .resource = takesResource ? problem.resource : ResourceName()};
}
} // namespace Core

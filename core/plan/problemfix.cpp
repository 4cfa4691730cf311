// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/plan/problemfix.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"

#include <algorithm>

namespace Core
{
namespace
{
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
    const std::optional<VerbKind> kind = problem.remedy.verb;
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

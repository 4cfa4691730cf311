// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/pacemakerchips.h"

#include "core/model/freshfacts.h"
#include "core/model/powerproof.h"

#include <algorithm>

namespace Gui
{
namespace
{
// The status that the guests come from, so that guests and clones agree.
const Core::PacemakerStatus *pacemakerStatus(const Core::ClusterSnapshot &snapshot)
{
    Core::EvidenceRef evidence;
    if (!Core::haView(snapshot, &evidence))
        return nullptr;
    return Core::freshFact(snapshot, evidence.machine, &Core::Machine::pacemaker);
}

bool isCloneInstance(const Core::PacemakerResource &resource)
{
    return resource.copied && !resource.top.isEmpty() && !Core::isFenceDevice(resource);
}

Tone instanceTone(const Core::PacemakerResource &instance)
{
    using enum Core::PacemakerRole;
    if (instance.failed || instance.blocked)
        return Tone::Bad;
    if (instance.role == Unknown)
        return Tone::Unknown;
    const bool running
        = instance.role == Started || instance.role == Promoted || instance.role == Unpromoted;
    return running && instance.managed ? Tone::Ok : Tone::Warning;
}

ChipFacts cloneChip(const QString &clone, const Core::NodeName &node,
                    const Core::PacemakerStatus &status, const Core::ClusterSnapshot &snapshot)
{
    ChipFacts chip;
    chip.text = clone;
    chip.tone = Tone::Neutral;
    chip.role = Core::word(Core::PacemakerRole::Stopped);
    const Core::Machine &machine = Core::machineOf(snapshot, node);
    if (Core::isKnownOff(machine, snapshot))
        return chip;
    for (const Core::PacemakerResource &instance : status.resources) {
        if (instance.top != clone || !instance.nodes.contains(node))
            continue;
        // A cloned group has several instances on a node: the worst one gives the role.
        const Tone tone = instanceTone(instance);
        if (worse(chip.tone, tone) != chip.tone || instance.role == Core::PacemakerRole::Promoted)
            chip.role = instance.failed ? QStringLiteral("FAILED") : Core::word(instance.role);
        chip.tone = worse(chip.tone, tone);
    }
    // Pacemaker keeps the last role of a lost node until it is fenced.
    if (!Core::answers(machine) && chip.tone != Tone::Neutral)
        chip.tone = Tone::Unknown;
    return chip;
}
} // namespace

QList<ChipFacts> withGroupsAndClones(const QList<ChipFacts> &guests, const Core::NodeName &node,
                                     const Core::ClusterSnapshot &snapshot)
{
    const Core::PacemakerStatus *status = pacemakerStatus(snapshot);
    if (!status)
        return guests;
    QList<ChipFacts> remaining = guests;
    const auto takeGuest = [&remaining](const QString &name) -> std::optional<ChipFacts> {
        const auto guest = std::ranges::find(remaining, Core::numberOfName(name), &ChipFacts::id);
        if (guest == remaining.end())
            return std::nullopt;
        return remaining.takeAt(guest - remaining.begin());
    };
    QList<ChipFacts> chips;
    QStringList clones;
    // crm_mon lists the members of a group in start order.
    for (const Core::PacemakerResource &resource : status->resources) {
        if (isCloneInstance(resource)) {
            clones << resource.top;
        } else if (std::optional<ChipFacts> guest = takeGuest(resource.id)) {
            if (resource.topKind == Core::PacemakerParent::Group)
                guest->group = resource.top;
            chips << *guest;
        }
    }
    clones.removeDuplicates();
    for (const QString &name : std::as_const(clones)) {
        const ChipFacts instance = cloneChip(name, node, *status, snapshot);
        ChipFacts chip = takeGuest(name).value_or(instance); // the promoted role is a guest
        chip.role = instance.role;
        chips << chip;
    }
    return chips + remaining;
}

Core::NodeName nodeOfGroup(int guest, const Core::ClusterSnapshot &snapshot)
{
    const Core::PacemakerStatus *status = pacemakerStatus(snapshot);
    if (!status)
        return {};
    const auto member = std::ranges::find_if(status->resources, [guest](const auto &resource) {
        return resource.topKind == Core::PacemakerParent::Group
            && Core::numberOfName(resource.id) == guest;
    });
    if (member == status->resources.end())
        return {};
    for (const Core::PacemakerResource &other : status->resources) {
        if (other.top == member->top && !other.nodes.isEmpty())
            return other.nodes.first();
    }
    return {};
}
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/guestdraft.h"

#include "core/action/steps/olddatacheck.h"
#include "core/action/steps/poweroffcheck.h"
#include "core/action/steps/powersteps.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/resourceuse.h"

#include <algorithm>

namespace Core
{
namespace
{
bool isReachableNode(const Machine &machine)
{
    return machine.kind == MachineKind::Node && isMachineReachable(machine);
}

// LVM cannot open a DRBD device in the Secondary role.
void checkRoles(GuestDraft &draft, const NodeName &on)
{
    for (const ReplicationView &view : replicationOf(draft.snapshot)) {
        const auto side = view.sides.constFind(on);
        if (side == view.sides.cend() || side->role != Role::Secondary
            || becomesPrimary(draft.snapshot, on, side->name)
            || !resourceUseOf(draft.snapshot, view.name, view.minor)
                    .guests.contains(draft.guest.id))
            continue;
        draft.block("copy.secondary",
                    Message::tr("%1 is Secondary on %2. Make it Primary there first.",
                                {view.name.text(), on.text()}));
    }
}
} // namespace

GuestDraft guestDraft(const Verb &verb, const ClusterSnapshot &snapshot, const char *title)
{
    const std::optional<GuestView> guest = guestWithId(verb.vmid, snapshot);
    GuestDraft draft{{verb, snapshot, planFor(verb, snapshot)}, guest.value_or(GuestView())};
    draft.guest.id = verb.vmid;
    draft.evidence = draft.guest.evidence;
    draft.plan.title = message(title, {draft.name(), verb.target.text()});
    if (guest)
        draft.plan.touches = {draft.node()};
    else if (isTemplate(verb.vmid, snapshot))
        draft.block("guest.template",
                    Message::tr("%1 is a template and cannot run. Clone it to create a guest",
                                {draft.name()}));
    else if (std::ranges::none_of(snapshot.machines, isReachableNode))
        draft.block("guest.none",
                    Message::tr("Guest %1 cannot be looked up, because no node is reachable",
                                {draft.name()}));
    else
        draft.block("guest.none", Message::tr("Guest %1 does not exist", {draft.name()}));
    return draft;
}

void checkStart(GuestDraft &draft, const NodeName &on)
{
    if (!isQuorateMemberNode(on, draft.snapshot))
        return; // already reported as a blocker
    checkStartsOn(draft.plan, {draft.guest}, on, draft.snapshot);
    checkRoles(draft, on);
    requireAdministratorForOnlyCopy(draft.plan);
    if (draft.plan.needs == UserRole::Administrator)
        draft.requireTypedGuestId(true);
}

void addPowerOffChecks(GuestDraft &draft)
{
    for (const NodeName &node : confirmedOffNodes(draft.snapshot))
        draft.add(verifyPoweredOffStep(bmcRouteTo(node, draft.snapshot)));
}
} // namespace Core

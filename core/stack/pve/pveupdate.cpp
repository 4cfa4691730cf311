// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pveupdate.h"

#include "core/action/steps/guestplan.h"
#include "core/stack/corosync/updateplan.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/pvedrain.h"
#include "core/stack/pve/pveplan.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
// The manager is idle, and lists no nodes, until a guest is under HA.
bool hasHaGuests(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(guestsOf(snapshot), &GuestView::highlyAvailable);
}

Expected<void> checkNoHaGuestLeft(const NodeName &node, const ClusterSnapshot &snapshot)
{
    if (!freshFact(snapshot, node, &Machine::running))
        return unseen(Message::tr("The guests running on %1 are unknown", {node.text()}));
    if (hasHaGuests(snapshot) && !isInHaMaintenance(node, snapshot))
        return unseen(Message::tr("%1 is not in maintenance", {node.text()}));
    QList<GuestView> left = guestsOn(node, snapshot);
    left.removeIf([](const GuestView &guest) { return !guest.highlyAvailable; });
    if (!left.isEmpty())
        return unseen(Message::tr("still running on %1: %2", {node.text(), namesOf(left)}));
    return {};
}

bool runsHaDaemons(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return freshFact(snapshot, node, &Machine::pveHa)
        && (!hasHaGuests(snapshot) || haDaemonFaultOf(node, snapshot).isEmpty());
}
} // namespace

ActionPlan planPveUpdate(const Verb &verb, const ClusterSnapshot &snapshot)
{
    static const UpdateStack stack{
        .planOf = planOnPve,
        .hasMaintenance = hasHaGuests,
        .checkVacated = checkNoHaGuestLeft,
        .runsManager = runsHaDaemons,
        .undoDrain = undoPveMaintenance,
        .replicatesInMaintenance = true,
        .restart = {10s, 90s}, // includes two rounds of the HA manager
        .enterMaintenance = u"ha-manager crm-command node-maintenance enable %1\n"
                            "qm|pct migrate VMID NODE"_s,
        .leaveMaintenance = u"ha-manager crm-command node-maintenance disable %1"_s,
        .moveGuest = u"qm|pct migrate VMID %1"_s};
    return planUpdateVerb(stack, verb, snapshot);
}
} // namespace Core

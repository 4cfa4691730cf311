// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pveupdate.h"

#include "core/action/steps/guestplan.h"
#include "core/stack/corosync/corosyncrestart.h"
#include "core/stack/corosync/updateplan.h"
#include "core/stack/pve/guestlocks.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/moveobstacles.h"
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
        return conditionNotMetError(
            Message::tr("The guests running on %1 are unknown", {node.text()}));
    if (hasHaGuests(snapshot) && !isInHaMaintenance(node, snapshot))
        return conditionNotMetError(Message::tr("%1 is not in maintenance", {node.text()}));
    QList<GuestView> left = guestsOn(node, snapshot);
    left.removeIf([](const GuestView &guest) { return !guest.highlyAvailable; });
    if (!left.isEmpty())
        return conditionNotMetError(
            Message::tr("still running on %1: %2", {node.text(), namesOf(left)}));
    return {};
}

QMap<int, Message> immovablePveGuests(const ClusterSnapshot &snapshot)
{
    QMap<int, Message> guests;
    for (const NodeName &node : nodesOf(snapshot)) {
        for (const GuestView &guest : guestsOn(node, snapshot)) {
            const Message reason = permanentMoveObstacleOf(guest, peerOf(snapshot, node), snapshot);
            if (!reason.isEmpty())
                guests.insert(guest.id, reason);
        }
    }
    return guests;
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
        .planOf = pvePlannerFor,
        .hasMaintenance = hasHaGuests,
        .checkVacated = checkNoHaGuestLeft,
        .runsManager = runsHaDaemons,
        .undoDrain = undoPveMaintenance,
        .replicatesInMaintenance = true,
        .restart = {10s, 90s}, // includes two rounds of the HA manager
        .enterMaintenance = u"ha-manager crm-command node-maintenance enable %1\n"
                            "qm|pct migrate VMID NODE"_s,
        .leaveMaintenance = u"ha-manager crm-command node-maintenance disable %1"_s,
        .moveGuest = u"qm|pct migrate VMID %1"_s,
        .immovableGuests = immovablePveGuests,
        .runsBackup = isBackupRunningOn,
        .balancedGuests = rebalancedGuestsOf};
    if (verb.kind == VerbKind::RestartDaemons)
        return planCorosyncRestart(stack, verb, snapshot);
    return planUpdateVerb(stack, verb, snapshot);
}
} // namespace Core

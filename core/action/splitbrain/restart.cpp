// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/restart.h"

#include "core/action/drbd/drbdpair.h"
#include "core/action/splitbrain/gueststeps.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/savedcopies.h"

#include <algorithm>

namespace Core
{
namespace
{
// The guest may have been started elsewhere since the repair stopped it.
bool lastRanOnNode(const NodeName &node, const StoppedGuest &guest, const ClusterSnapshot &snapshot)
{
    const QMap<NodeName, qint64> starts = lastStartsOf(guest.id, snapshot);
    if (node != guest.on || starts.value(peerOf(snapshot, node)) > starts.value(node))
        return false;
    return std::ranges::none_of(unfinishedRepairs(snapshot), [&](const RepairRecord &record) {
        const StoppedGuest *stopped = firstWith(record.stopped, &StoppedGuest::id, guest.id);
        return stopped && stopped->on != node;
    });
}

// A disconnected resource is current only on the node where the guest last ran.
bool canStartOn(const NodeName &node, const StoppedGuest &guest, const PlannedRoles &roles,
                const ClusterSnapshot &snapshot)
{
    QList<ResourceName> resources = resourcesOfGuest(guest.id, snapshot);
    if (resources.isEmpty())
        resources = roles.resources;
    return std::ranges::all_of(resources, [&](const ResourceName &resource) {
        const DrbdSide side = pairOf(snapshot, node, resource).local;
        if (roles.resources.contains(resource))
            return side.role() == Role::Primary || roles.promoted.contains(node);
        return side.role() == Role::Primary
            && (isConnected(side.connection()) || lastRanOnNode(node, guest, snapshot));
    });
}

Message notRestartedText(int guest)
{
    return Message::tr("Guest %1 is not restarted, because its storage is not usable on its node. "
                       "Make DRBD Primary there, then start the guest.",
                       {QString::number(guest)});
}
} // namespace

QList<ResourceName> resourcesOfGuest(int guest, const ClusterSnapshot &snapshot)
{
    QList<ResourceName> resources;
    for (const ReplicationView &view : replicationOf(snapshot)) {
        const ResourceName name = withoutVolume(view.name);
        if (!resources.contains(name)
            && resourceUseOf(snapshot, view.name, view.minor).guests.contains(guest))
            resources << name;
    }
    return resources;
}

bool needsRestart(const StoppedGuest &guest, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> view = guestWithId(guest.id, snapshot);
    if (!view)
        return false;
    const bool disabled = view->service && view->service->state == ServiceState::Disabled;
    return view->hosts.isEmpty() || (disabled && view->hosts == QList{guest.on});
}

std::optional<StoppedGuest> withRestartNode(StoppedGuest guest, const PlannedRoles &roles,
                                            const ClusterSnapshot &snapshot)
{
    // qm starts a guest only on the node that holds its configuration.
    const std::optional<GuestView> view = guestWithId(guest.id, snapshot);
    QList<NodeName> candidates{guest.on, peerOf(snapshot, guest.on)};
    if (!guest.highlyAvailable)
        candidates = {view && !view->home.isEmpty() ? view->home : guest.on};
    for (const NodeName &node : std::as_const(candidates)) {
        if (canStartOn(node, guest, roles, snapshot)) {
            guest.on = node;
            return guest;
        }
    }
    return std::nullopt;
}

void warnNotRestarted(ActionPlan &plan, const StoppedGuest &guest)
{
    warn(plan, "splitbrain.notstarted", notRestartedText(guest.id));
}

Step restartStep(const StoppedGuest &guest, const HaTool &tool)
{
    const auto isFree
        = [id = guest.id](const ClusterSnapshot &now) { return !waitsForSavedCopy(id, now); };
    // After a failed start HA tries the other node, whose side of a split resource is stale.
    const auto hasStorage = [guest](const ClusterSnapshot &now) {
        return std::ranges::all_of(
            resourcesOfGuest(guest.id, now), [&](const ResourceName &resource) {
                return pairOf(now, guest.on, resource).local.role() == Role::Primary;
            });
    };
    const Message waits = Message::tr("Guest %1 has a saved copy. Restore it or drop it first.",
                                      {QString::number(guest.id)});
    return onlyIf(
        both(conditionFrom(isFree, waits), conditionFrom(hasStorage, notRestartedText(guest.id))),
        startGuestStep(guest, tool));
}
} // namespace Core

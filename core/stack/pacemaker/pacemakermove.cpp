// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakermove.h"

#include "core/model/facts/pacemakerdependencies.h"
#include "core/stack/pacemaker/pacemakerplacement.h"

#include <algorithm>

namespace Core
{
QList<PacemakerResource> movableResources(const QString &name, const PacemakerStatus &status)
{
    QList<PacemakerResource> resources = guestResources(status);
    if (status.promotableClones.contains(name) && !status.promotedMax.contains(name))
        resources = {promotedRoleOf(name, status)};
    resources.removeIf([&name](const PacemakerResource &resource) {
        return !isSelfOrAncestor(resource, name) || !resource.active
            || (resource.role == PacemakerRole::Promoted && resource.nodes.size() > 1);
    });
    return resources;
}

QList<GuestView> runningDependentsOf(const QString &name, const ClusterSnapshot &snapshot)
{
    const PacemakerConfig *config = pacemakerConfigOf(snapshot);
    QList<GuestView> guests = guestsOf(snapshot);
    guests.removeIf([&](const GuestView &guest) {
        return guest.hosts.isEmpty()
            || (config && !dependenciesOf(guest.name.text(), *config).contains(name));
    });
    return guests;
}

ChangeGoal runsOnNodeGoal(const QString &name, const NodeName &target, const PacemakerStatus &known,
                          const ClusterSnapshot &snapshot)
{
    const Message obstacle = placementObstacleOn(target, name, known, snapshot);
    return [=](const PacemakerStatus &status) {
        const auto there = [&](const PacemakerResource &resource) {
            return hasStarted(resource) && !resource.failed && resource.nodes.contains(target);
        };
        if (std::ranges::any_of(movableResources(name, status), there))
            return Message();
        return obstacle.isEmpty() ? Message::tr("Pacemaker will not move %1 to %2; check the "
                                                "resource's constraints and dependencies",
                                                {name, target.text()})
                                  : Message::tr("Pacemaker will not move %1 to %2 (%3)",
                                                {name, target.text(), MessageList{obstacle}});
    };
}
} // namespace Core

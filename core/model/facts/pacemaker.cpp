// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/pacemaker.h"

#include <algorithm>

namespace Core
{
namespace
{
ServiceState genericServiceState(const PacemakerResource &resource)
{
    if (resource.blocked || resource.failed)
        return ServiceState::Failed;
    if (resource.pending == u"Starting")
        return ServiceState::Starting;
    switch (resource.role) {
    case PacemakerRole::Started:
    case PacemakerRole::Promoted:
    case PacemakerRole::Unpromoted:
        return resource.pending == u"Migrating" ? ServiceState::Migrating : ServiceState::Started;
    case PacemakerRole::Starting:
    case PacemakerRole::Promoting:
        return ServiceState::Starting;
    case PacemakerRole::Stopping:
    case PacemakerRole::Demoting:
        return ServiceState::Stopping;
    case PacemakerRole::Migrating:
        return ServiceState::Migrating;
    case PacemakerRole::Stopped:
        return resource.target == PacemakerRole::Stopped ? ServiceState::Disabled
                                                         : ServiceState::Stopped;
    case PacemakerRole::Unknown:
        break;
    }
    return ServiceState::Unknown;
}
} // namespace

PacemakerResource promotedRoleOf(const QString &clone, const PacemakerStatus &status)
{
    PacemakerResource role;
    role.id = clone;
    role.top = clone;
    role.topKind = PacemakerParent::PromotableClone;
    role.role = PacemakerRole::Stopped;
    for (const PacemakerResource &copy : resourcesNamed(clone, status)) {
        role.agent = copy.agent;
        role.managed = role.managed && (copy.managed || copy.blocked);
        if (copy.target == PacemakerRole::Stopped || copy.target == PacemakerRole::Unpromoted)
            role.target = PacemakerRole::Stopped;
        const bool isPromoting
            = copy.role == PacemakerRole::Promoting || copy.pending == u"Promoting";
        if (isPromoting && !role.active)
            role.role = PacemakerRole::Promoting;
        if (copy.role != PacemakerRole::Promoted)
            continue;
        role.role = PacemakerRole::Promoted;
        role.active = true;
        role.failed = role.failed || copy.failed;
        role.blocked = role.blocked || copy.blocked;
        role.onRemote = role.onRemote || copy.onRemote;
        for (const NodeName &node : copy.nodes) {
            if (!role.nodes.contains(node))
                role.nodes << node;
        }
    }
    return role;
}

bool isFenceDevice(const PacemakerResource &resource)
{
    return resource.agent.startsWith(QStringLiteral("stonith:"));
}

bool isReplicatedStorage(const PacemakerResource &resource)
{
    return resource.agent.endsWith(u":drbd");
}

bool hasPendingOperation(const PacemakerResource &resource)
{
    using enum PacemakerRole;
    constexpr std::array transitions{Starting, Stopping, Migrating, Promoting, Demoting};
    return !resource.pending.isEmpty() || std::ranges::count(transitions, resource.role) > 0;
}

bool hasStarted(const PacemakerResource &resource)
{
    return !resource.nodes.isEmpty() && resource.role != PacemakerRole::Starting
        && resource.pending != u"Starting";
}

bool isGuest(const PacemakerResource &resource)
{
    return !isFenceDevice(resource) && !isReplicatedStorage(resource) && !resource.copied
        && !resource.onRemote;
}

QList<PacemakerResource> guestResources(const PacemakerStatus &status)
{
    QList<PacemakerResource> guests = status.resources;
    for (const QString &clone : status.promotableClones) {
        const PacemakerResource role = promotedRoleOf(clone, status);
        if (role.nodes.size() <= 1 && !status.promotedMax.contains(clone))
            guests << role;
    }
    guests.removeIf([](const PacemakerResource &resource) { return !isGuest(resource); });
    return guests;
}

QString baseId(const QString &id)
{
    return id.left(id.indexOf(u':'));
}

bool isSelfOrAncestor(const PacemakerResource &resource, const QString &name)
{
    return !name.isEmpty()
        && (baseId(resource.id) == name || baseId(resource.within) == name || resource.top == name);
}

QList<PacemakerResource> resourcesNamed(const QString &name, const PacemakerStatus &status)
{
    QList<PacemakerResource> found;
    for (const PacemakerResource &resource : status.resources) {
        if (isSelfOrAncestor(resource, name))
            found << resource;
    }
    return found;
}

bool isBanned(const PacemakerResource &resource, const NodeName &node, const PacemakerBan &ban)
{
    const bool promotable = resource.topKind == PacemakerParent::PromotableClone;
    return isSelfOrAncestor(resource, ban.resource) && ban.node == node && ban.weight < 0
        && (promotable || !ban.promotedOnly);
}

HaStatus haStatusOf(const PacemakerStatus &reported)
{
    HaStatus status;
    status.quorate = reported.quorate.value_or(false);
    status.managerResponds = true;
    status.disarmed = reported.options.maintenance.value_or(false);
    for (const PacemakerResource &resource : guestResources(reported)) {
        HaService service;
        service.name = ServiceName(resource.id);
        service.guest = idFromGuestName(resource.id);
        service.state = genericServiceState(resource);
        // A failed resource keeps its last role. crm_mon's text output says FAILED instead.
        service.nativeState = resource.failed ? QStringLiteral("FAILED") : word(resource.role);
        if (!resource.nodes.isEmpty())
            service.owner = resource.nodes.first();
        service.frozen = !resource.managed;
        status.services << service;
    }
    return status;
}

RunningGuests runningGuestsFromStatus(const NodeName &node, const PacemakerStatus &status)
{
    RunningGuests running;
    for (const PacemakerResource &resource : guestResources(status)) {
        if (resource.nodes.contains(node) && hasStarted(resource))
            running.ids << idFromGuestName(resource.id);
    }
    std::ranges::sort(running.ids);
    return running;
}

QList<Vm> namedGuests(const NodeName &node, const PacemakerStatus &status)
{
    QList<Vm> guests;
    for (const PacemakerResource &resource : guestResources(status)) {
        const bool runs = resource.nodes.contains(node) && hasStarted(resource);
        guests << Vm{.id = idFromGuestName(resource.id),
                     .name = VmName(resource.id),
                     .state = runs ? GuestState::Running : GuestState::Stopped};
    }
    return guests;
}

PacemakerRole pacemakerRole(QStringView word)
{
    return word == u"Master" ? PacemakerRole::Promoted
        : word == u"Slave"   ? PacemakerRole::Unpromoted
                             : stateFromName<PacemakerRole>(word);
}
} // namespace Core

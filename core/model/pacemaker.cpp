// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/pacemaker.h"

#include "core/model/vm.h"

namespace Core
{
namespace
{
ServiceState sharedState(const PacemakerResource &resource)
{
    if (resource.blocked || resource.failed)
        return ServiceState::Failed;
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

bool isFenceDevice(const PacemakerResource &resource)
{
    return resource.agent.startsWith(QStringLiteral("stonith:"));
}

bool isGuest(const PacemakerResource &resource)
{
    return !isFenceDevice(resource) && !resource.copied && !resource.onRemote;
}

bool isBanned(const PacemakerResource &resource, const NodeName &node, const PacemakerBan &ban)
{
    const bool of = ban.resource == resource.id || ban.resource == resource.within;
    return of && ban.node == node && ban.weight < 0 && !ban.promotedOnly;
}

HaStatus haStatusOf(const PacemakerStatus &told)
{
    HaStatus status;
    status.quorate = told.quorate.value_or(false);
    status.managerAnswers = true;
    status.disarmed = told.options.maintenance.value_or(false);
    for (const PacemakerResource &resource : told.resources) {
        if (!isGuest(resource))
            continue;
        HaService service;
        service.name = ServiceName(resource.id);
        service.guest = numberOfName(resource.id);
        service.state = sharedState(resource);
        service.told = word(resource.role);
        if (!resource.nodes.isEmpty())
            service.owner = resource.nodes.first();
        service.frozen = !resource.managed;
        status.services << service;
    }
    return status;
}

PacemakerRole pacemakerRole(QStringView word)
{
    return word == u"Master" ? PacemakerRole::Promoted
        : word == u"Slave"   ? PacemakerRole::Unpromoted
                             : stateCalled<PacemakerRole>(word);
}
} // namespace Core

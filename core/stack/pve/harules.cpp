// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/harules.h"

#include "core/model/facts/firstof.h"
#include "core/stack/pve/haruleconflicts.h"

#include <algorithm>

namespace Core
{
namespace
{
bool ruleCoversAnyService(const PveHaRule &rule, const QList<ServiceName> &services)
{
    return std::ranges::any_of(
        services, [&rule](const ServiceName &service) { return rule.services.contains(service); });
}

// A node affinity rule for one service also applies to the services that must run with it.
const PveHaRule *nodeRuleOf(const ServiceName &service, const PveHaStatus &status)
{
    const QList<ServiceName> together = servicesKeptWith(service, status);
    return firstOf(status.rules, [&](const PveHaRule &rule) {
        return rule.kind == PveRuleKind::Nodes && ruleCoversAnyService(rule, together)
            && !isDroppedByManager(rule, status);
    });
}

// A node that the rule does not prefer has a lower priority than all the others.
int priorityIn(const PveHaRule &rule, const NodeName &node)
{
    return rule.priorityOf(node).value_or(-1);
}

bool hasFailbackEnabled(const ServiceName &service, const PveHaStatus &status)
{
    const PveHaResource *resource = firstWith(status.resources, &PveHaResource::name, service);
    return !resource || resource->failback;
}

// The manager counts a stopped service as being on no node.
bool occupiesNode(const PveHaService &service, const NodeName &node)
{
    const bool isIdle = service.state == PveServiceState::Stopped
        || service.state == PveServiceState::RequestStart;
    return service.target == node || (service.node == node && !isIdle);
}

// A negative rule also separates each of its services from those that run with the other one.
bool separatesServices(const PveHaRule &rule, const ServiceName &service, const ServiceName &other,
                       const PveHaStatus &status)
{
    const auto implies = [&](const ServiceName &listed, const ServiceName &companion) {
        if (!rule.services.contains(listed))
            return false;
        const QList<ServiceName> together = servicesKeptWith(companion, status);
        return !together.contains(listed) && ruleCoversAnyService(rule, together);
    };
    return implies(service, other) || implies(other, service);
}

// `isRival` selects the services that are in the way on that node.
template <typename Predicate>
const PveHaRule *findRuleAgainst(const ServiceName &service, const NodeName &to,
                                 const PveHaStatus &status, const Predicate &isRival)
{
    const QList<ServiceName> together = servicesKeptWith(service, status);
    return firstOf(status.rules, [&](const PveHaRule &rule) {
        if (!ruleCoversAnyService(rule, together))
            return false;
        const auto isInTheWay = [&](const PveHaService &other) {
            return isRival(other) && separatesServices(rule, service, other.name, status);
        };
        const bool bans = rule.kind == PveRuleKind::Apart
            ? std::ranges::any_of(status.services, isInTheWay)
            : rule.kind == PveRuleKind::Nodes && rule.strict && !rule.priorityOf(to);
        return bans && !isDroppedByManager(rule, status);
    });
}

const PveHaRule *findRuleAgainstOccupants(const ServiceName &service, const NodeName &to,
                                          const PveHaStatus &status)
{
    return findRuleAgainst(service, to, status,
                           [&to](const PveHaService &other) { return occupiesNode(other, to); });
}

bool runsWithCompanion(const PveHaService &service, const PveHaStatus &status)
{
    const QList<ServiceName> together = servicesKeptWith(service.name, status);
    return std::ranges::any_of(status.services, [&](const PveHaService &other) {
        return other.name != service.name && together.contains(other.name)
            && occupiesNode(other, service.node);
    });
}
} // namespace

QList<ServiceName> servicesKeptWith(const ServiceName &service, const PveHaStatus &status)
{
    QList<ServiceName> together{service};
    for (qsizetype next = 0; next < together.size(); ++next) {
        for (const PveHaRule &rule : status.rules) {
            if (rule.kind != PveRuleKind::Together || !rule.services.contains(together[next])
                || isDroppedByManager(rule, status))
                continue;
            for (const ServiceName &other : rule.services) {
                if (!together.contains(other))
                    together << other;
            }
        }
    }
    return together;
}

const PveHaRule *findBanningRule(const ServiceName &service, const NodeName &to,
                                 const PveHaStatus &status)
{
    return findRuleAgainst(service, to, status, [&to](const PveHaService &other) {
        return other.node == to || other.target == to;
    });
}

// The manager moves the services in the order of their names, so an earlier one gets there first.
const PveHaRule *findRuleAgainstEvacuation(const ServiceName &service, const NodeName &to,
                                           const PveHaStatus &status)
{
    const PveHaService *self = firstWith(status.services, &PveHaService::name, service);
    return findRuleAgainst(service, to, status, [&](const PveHaService &other) {
        return occupiesNode(other, to)
            || (self && other.node == self->node && other.state == PveServiceState::Started
                && other.name.text() < service.text()
                && !findRuleAgainstOccupants(other.name, to, status));
    });
}

const PveHaRule *findFailbackRule(const ServiceName &service, const NodeName &other,
                                  const NodeName &current, const PveHaStatus &status)
{
    const PveHaRule *rule = nodeRuleOf(service, status);
    if (!rule || !hasFailbackEnabled(service, status))
        return nullptr;
    return priorityIn(*rule, other) > priorityIn(*rule, current) ? rule : nullptr;
}

bool returnsAfterMaintenance(const PveHaService &service, const NodeName &node,
                             const PveHaStatus &status)
{
    if (service.state != PveServiceState::Started || service.node == node
        || !hasFailbackEnabled(service.name, status)
        || findRuleAgainstOccupants(service.name, node, status))
        return false;
    if (findFailbackRule(service.name, node, service.node, status))
        return true;
    // Services with positive affinity hold each other on their current node.
    return service.home == node && !findFailbackRule(service.name, service.node, node, status)
        && !runsWithCompanion(service, status);
}

bool mayBeRebalanced(const ServiceName &service, const PveHaStatus &status)
{
    if (!status.balancesLoad)
        return false;
    for (const ServiceName &name : servicesKeptWith(service, status)) {
        const PveHaResource *resource = firstWith(status.resources, &PveHaResource::name, name);
        const PveHaService *member = firstWith(status.services, &PveHaService::name, name);
        const bool runs = member && member->state != PveServiceState::Stopped;
        if (resource && !resource->isBalanced && (runs || name == service))
            return false;
    }
    // The balancer only chooses among the nodes with the highest priority.
    const PveHaRule *rule = nodeRuleOf(service, status);
    if (!rule)
        return true;
    QList<int> priorities;
    for (const PveHaNode &node : status.nodes)
        priorities << priorityIn(*rule, node.name);
    return !priorities.isEmpty() && priorities.count(std::ranges::max(priorities)) > 1;
}

QList<ServiceName> servicesReturningTo(const NodeName &node, const PveHaStatus &status)
{
    QList<ServiceName> returning;
    for (const PveHaService &service : status.services) {
        if (!status.disarmed && returnsAfterMaintenance(service, node, status))
            returning << service.name;
    }
    return returning;
}
} // namespace Core

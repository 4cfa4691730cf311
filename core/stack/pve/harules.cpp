// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/harules.h"

#include "core/model/facts/firstof.h"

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
    return firstOf(status.rules, [&together](const PveHaRule &rule) {
        return rule.kind == PveRuleKind::Nodes && ruleCoversAnyService(rule, together);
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
} // namespace

QList<ServiceName> servicesKeptWith(const ServiceName &service, const PveHaStatus &status)
{
    QList<ServiceName> together{service};
    for (qsizetype next = 0; next < together.size(); ++next) {
        for (const PveHaRule &rule : status.rules) {
            if (rule.kind != PveRuleKind::Together || !rule.services.contains(together[next]))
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
    const QList<ServiceName> together = servicesKeptWith(service, status);
    const auto isOnTarget = [&](const ServiceName &name) {
        const PveHaService *other = firstWith(status.services, &PveHaService::name, name);
        return other && !together.contains(name) && (other->node == to || other->target == to);
    };
    return firstOf(status.rules, [&](const PveHaRule &rule) {
        if (!ruleCoversAnyService(rule, together))
            return false;
        if (rule.kind == PveRuleKind::Apart)
            return std::ranges::any_of(rule.services, isOnTarget);
        return rule.kind == PveRuleKind::Nodes && rule.strict && !rule.priorityOf(to);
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
        || !hasFailbackEnabled(service.name, status) || findBanningRule(service.name, node, status))
        return false;
    if (findFailbackRule(service.name, node, service.node, status))
        return true;
    return service.home == node && !findFailbackRule(service.name, service.node, node, status);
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

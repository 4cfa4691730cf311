// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/proxmoxve.h"

// Where the HA manager of Proxmox VE places a service, by its groups and rules. Rules that the
// manager drops have no effect.
namespace Core
{
// The service itself and those that positive affinity keeps on its node.
QList<ServiceName> servicesKeptWith(const ServiceName &service, const PveHaStatus &status);
// The rule by which the manager refuses a requested move to that node, or null if there is none.
const PveHaRule *findBanningRule(const ServiceName &service, const NodeName &to,
                                 const PveHaStatus &status);
// The same when the service's node fails or enters maintenance. Stopped services are no obstacle.
const PveHaRule *findRuleAgainstEvacuation(const ServiceName &service, const NodeName &to,
                                           const PveHaStatus &status);
// The rule by which the manager moves the service from `current` to `other` on its own, once
// `other` is online. Null if the service stays on `current`.
const PveHaRule *findFailbackRule(const ServiceName &service, const NodeName &other,
                                  const NodeName &current, const PveHaStatus &status);
// Whether the manager moves the service to `node` when the maintenance of `node` ends.
bool returnsAfterMaintenance(const PveHaService &service, const NodeName &node,
                             const PveHaStatus &status);
QList<ServiceName> servicesReturningTo(const NodeName &node, const PveHaStatus &status);
// Whether the load balancer may move the service while both nodes are in service.
bool mayBeRebalanced(const ServiceName &service, const PveHaStatus &status);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

// The HA manager uses every online node, and prefers the one with the fewest guests. Only a strict
// node affinity rule or a restricted group keeps a guest off the quorum node.
namespace Core
{
// The rule or group that Binôme creates; see resources/node/pve-pair-rule.sh.
constexpr QStringView pairRuleName = u"binome-pair";
PveHaRule pairRuleFor(const QList<ServiceName> &services, const ClusterSnapshot &snapshot);
QString nodeListOf(const PveHaRule &rule); // as ha-manager takes it: "pve1:2,pve2"

// The node affinity rules and groups of the service, and of those that must run with it.
QList<const PveHaRule *> nodeRulesOf(const ServiceName &service, const PveHaStatus &status);
// False if the cluster has no quorum node.
bool mayUseQuorumNode(const ServiceName &service, const PveHaStatus &status,
                      const ClusterSnapshot &snapshot);
// The commands that keep these services off the quorum node, as a sentence.
Message keepOnPairAdvice(const QList<ServiceName> &services, const PveHaStatus &status,
                         const ClusterSnapshot &snapshot);
Problems quorumNodeProblems(const ClusterSnapshot &snapshot);
} // namespace Core

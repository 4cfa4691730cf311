// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentconditions.h"

namespace Core
{
Message stoppedServicesCause(const QString &node);

// Empty unless the problem proves a lost node, lost quorum or failed fencing. Most serious first.
QList<IncidentCondition> membershipConditions(const Problem &problem, const ClusterView &view,
                                              const ConditionContext &context);
} // namespace Core

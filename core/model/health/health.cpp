// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"

#include "core/model/health/clusterproblems.h"
#include "core/model/health/guestproblems.h"
#include "core/model/health/healthassessment.h"
#include "core/model/health/problemverdict.h"

namespace Core
{
Health healthOf(const ClusterSnapshot &snapshot, const AgeOf &age)
{
    return healthWithContext({.age = age}, snapshot);
}

Health healthWithContext(const HealthContext &context, const ClusterSnapshot &snapshot)
{
    return HealthAssessment(snapshot).health(snapshot, context);
}

std::optional<Problem> urgentProblem(const ClusterSnapshot &snapshot, const QDateTime &now)
{
    return urgentProblem(healthWithContext({.now = now}, snapshot).problems);
}

Verdict guestsVerdict(const QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    return serviceVerdict(guestProblems(guests, snapshot) + lostQuorumProblems(snapshot, {}),
                          okServiceVerdict(guests, snapshot), snapshot);
}
} // namespace Core

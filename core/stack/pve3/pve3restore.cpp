// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/pve3restore.h"

#include "core/action/node/restoresteps.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/limitedshell.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/stack/pve3/pve3plan.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The init scripts wait for DRBD's peer, for quorum and for the fence domain.
constexpr auto initScriptsFinishWithin = 5min;

ActionPlan planMissingServices(const NodeName &node, const ClusterSnapshot &snapshot)
{
    return pve3PlannerFor(VerbKind::EndMaintenance)({VerbKind::EndMaintenance, node}, snapshot);
}

bool runsAllServices(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QList<Finding> findings = planMissingServices(node, snapshot).findings;
    return isQuorateMemberNode(node, snapshot)
        && firstWith(findings, &Finding::id, u"node.member"_s);
}

Expected<void> startMissingServices(Shell &shell, const NodeName &node)
{
    const Condition isOver = conditionFrom(
        [&node](const ClusterSnapshot &now) {
            const Uptime *uptime = freshFact(now, node, &Machine::uptime);
            return runsAllServices(node, now) || (uptime && uptime->up > initScriptsFinishWithin);
        },
        {});
    const Expected<void> waited = awaitWithin(shell, initScriptsFinishWithin, isOver);
    if (!waited && waited.error().kind == ErrorKind::Cancelled)
        return waited;
    if (runsAllServices(node, *shell.freshSnapshot()))
        return {};
    return runWithoutOutage(
        shell, [&node](const ClusterSnapshot &now) { return planMissingServices(node, now); });
}
} // namespace

ActionPlan planPve3Restoration(const Verb &verb, const ClusterSnapshot &snapshot)
{
    static const RestoreStack stack{
        .planMigration = pve3PlannerFor(VerbKind::Migrate),
        .hasRejoined = runsAllServices,
        .rejoin = startMissingServices,
        .rejoinPreview = u"service cman start; fence_tool join; service rgmanager start"_s};
    return planRestoration(stack, verb, snapshot);
}
} // namespace Core

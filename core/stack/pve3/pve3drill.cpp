// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/pve3drill.h"

#include "core/action/node/drillplan.h"
#include "core/action/node/nodedraft.h"
#include "core/action/steps/memberconditions.h"

namespace Core
{
namespace
{
DrillMethod cmanDrillMethod(ActionPlan & /*plan*/, const Verb &verb,
                            const ClusterSnapshot &snapshot)
{
    const NodeName survivor = peerOf(snapshot, verb.node);
    const Condition isBack
        = seesBack(survivor, memberOf(snapshot, survivor, verb.node).value_or(Member()));
    const Condition hasLeft = seesInDomain(survivor, verb.node, false);
    return {
        .isFenced
        = [=](const ClusterSnapshot &now) { return isBack(now) ? Expected<void>() : hasLeft(now); },
        .statusCommand = QStringLiteral("fence_tool ls\nclustat"),
        .recovery = {conditionStep(Message::tr("Wait for %1 to rejoin", {verb.node.text()}),
                                   "cman_tool nodes", bootTakes, isBack)}};
}
} // namespace

ActionPlan planDrill(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return planNodeDrill(cmanDrillMethod, verb, snapshot);
}
} // namespace Core

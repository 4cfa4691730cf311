// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerdrill.h"

#include "core/action/node/nodedraft.h"
#include "core/action/safety/defaultsafestates.h"
#include "core/action/steps/limitedshell.h"
#include "core/model/facts/freshfacts.h"
#include "core/stack/corosync/corosyncdrill.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
Expected<void> rejoinAfterDrill(Shell &shell, const NodeName &node)
{
    const Condition hasBooted = conditionFrom(
        [&node](const ClusterSnapshot &now) { return isMachineReachable(machineOf(now, node)); },
        Message::tr("%1 has not booted yet", {node.text()}));
    if (Expected<void> booted = awaitCondition(shell, hasBooted); !booted)
        return booted;
    return rejoinAfterBoot(shell, node, inServiceCondition(node));
}

DrillMethod pacemakerDrillMethod(ActionPlan &plan, const Verb &verb,
                                 const ClusterSnapshot &snapshot)
{
    const NodeName node = verb.node;
    if (machineOf(snapshot, node).bmc.isEmpty())
        warn(
            plan, "drill.way",
            machineOf(snapshot, node).bmcEndpoint.host.isEmpty()
                ? Message::tr("Binôme knows no BMC of %1. If fencing leaves the node off, you must "
                              "power it on yourself",
                              {node.text()})
                : Message::tr("The BMC of %1 has not been queried; its password may be missing. "
                              "If fencing leaves the node off, you must power it on yourself",
                              {node.text()}));
    if (const Expected<void> inService = inServiceCondition(node)(snapshot);
        !inService && !plan.blocked())
        block(plan, "drill.standby", inService.error().what);
    DrillMethod method = selfResetMethod(plan, verb, snapshot);
    method.statusCommand = u"crm_mon -1"_s;
    method.recovery.push_back(
        {{.title = Message::tr("Wait for %1 to boot, then rejoin it to the cluster", {node.text()}),
          .copies = CopyEffects::none(),
          .preview = previewOf(joinCommand()),
          .timeout = bootTimeout,
          .mayStopWatching = true,
          .runsUnattended = true},
         [node](Shell &shell) { return rejoinAfterDrill(shell, node); },
         [node](Shell &shell) { return awaitWithin(shell, 1min, inServiceCondition(node)); }});
    return method;
}
} // namespace

ActionPlan planPacemakerDrill(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return planNodeDrill(pacemakerDrillMethod, verb, snapshot);
}
} // namespace Core

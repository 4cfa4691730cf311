// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/maintenancejoin.h"

#include "core/setup/pve/pvecommands.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/reboot.h"
#include "core/stack/pve/joinhold.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
const QString pendingMaintenanceRecord = u"pending-maintenance"_s;
} // namespace

std::vector<Step> holdBeforeJoinSteps(const NodeName &founder, const NodeName &joining)
{
    return {pveRecordOnStep(Message::tr("Record that %1 must enter maintenance", {joining.text()}),
                            founder, pendingMaintenanceRecord, joining.text()),
            pauseFailbackStep(founder, joining)};
}

NodeName nodeAwaitingMaintenance(const SetupState &state)
{
    const NodeName node(pveRecord(state, pendingMaintenanceRecord));
    const bool awaits
        = state.isPairUp() && hasPveHaResources(state) && state.spec.nodeNames().contains(node);
    return awaits ? node : NodeName();
}

std::vector<Step> maintenanceAfterJoinSteps(const SetupSpec &spec, const NodeName &joining)
{
    const NodeName &founder = spec.peerOf(joining).name;
    return {maintenanceAfterJoinStep(founder, joining), resumeFailbackStep(founder),
            pveDeleteRecordsStep(spec, {pendingMaintenanceRecord})};
}

void addMaintenanceAfterJoin(const SetupSpec &spec, const NodeName &joining, ActionPlan &plan)
{
    warn(plan, "setup.cluster.standby", endMaintenanceAdvice(joining));
    plan.changes.othersUnpredicted = true;
    append(plan.steps, maintenanceAfterJoinSteps(spec, joining));
}

Message endMaintenanceAdvice(const NodeName &node)
{
    return Message::tr(
        "While %1 is in maintenance, there is no failover. Once its storage and replicas "
        "are ready, end the maintenance from the node's menu, or run: %2",
        {node.text(), binomectlLine(u"node"_s, {u"end-maintenance"_s, node.text()})});
}
} // namespace Core

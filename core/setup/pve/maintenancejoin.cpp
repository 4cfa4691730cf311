// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/maintenancejoin.h"

#include "core/action/steps/testedstep.h"
#include "core/setup/pve/pvecommands.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/reboot.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const QString pendingMaintenanceRecord = u"pending-maintenance"_s;

// A request from before the reinstallation may still be in effect.
constexpr auto acceptsMaintenanceScript
    = R"(grep -F -e "\"$1\":\"online\"" -e "\"$1\":{\"maintenance\":1" /etc/pve/ha/manager_status)";
constexpr auto isInMaintenanceScript
    = R"(grep -F "\"$1\":\"maintenance\"" /etc/pve/ha/manager_status)";

// `nodes` is a list such as "pve1:2,pve2". Returns -1 for a node that is not in it.
int haPriorityIn(const QString &nodes, const NodeName &node)
{
    for (const QString &entry : nodes.split(u',')) {
        if (entry.section(u':', 0, 0) == node.text())
            return entry.section(u':', 1).toInt();
    }
    return -1;
}

Step maintenanceAfterJoinStep(const NodeName &founder, const NodeName &joining)
{
    const QString &name = joining.text();
    const Message inService
        = Message::tr("%1 has not entered maintenance, so HA may move guests to it. Check "
                      "“ha-manager status”, then apply this stage again.",
                      {name});
    Step step = stepWithStateTests(
        {.title = Message::tr("Put the new node %1 in maintenance", {name}), .timeout = 5min},
        {{founder,
          commandLine(
              {u"ha-manager"_s, u"crm-command"_s, u"node-maintenance"_s, u"enable"_s, name})}},
        {{founder, visibleScript(isInMaintenanceScript, {name}), inService}});
    const StateTest accepts{founder, visibleScript(acceptsMaintenanceScript, {name}), inService};
    step.execute = [accepts, request = step.execute](Shell &shell) {
        return awaitTests(shell, {accepts}, 3min).and_then([&] { return request(shell); });
    };
    return step;
}
} // namespace

void checkNoFailbackOnJoin(const SetupState &state, const NodeName &joining, StageReport &report)
{
    const NodeName &founder = state.spec.peerOf(joining).name;
    QStringList preferring;
    for (const QString &rule : state.of(founder).values("ha-preference")) {
        const QString nodes = rule.section(u' ', 1).remove(u' ');
        if (haPriorityIn(nodes, joining) > haPriorityIn(nodes, founder))
            preferring << rule.section(u' ', 0, 0);
    }
    if (!preferring.isEmpty())
        report.block(
            "setup.pve.failback",
            Message::tr(
                "HA could move guests to %1 before it enters maintenance, because these groups or "
                "rules prefer it: %2. Give %3 the same priority in them until %1 has joined.",
                {joining.text(), preferring.join(u", "), founder.text()}));
}

Step recordPendingMaintenanceStep(const NodeName &founder, const NodeName &joining)
{
    const QString path = u"/etc/pve/binome/"_s + pendingMaintenanceRecord;
    return stepWithStateTests(
        {.title = Message::tr("Record that %1 must enter maintenance", {joining.text()})},
        {{founder, pveRecordCommand(pendingMaintenanceRecord, joining.text())}},
        {{founder, commandLine({u"test"_s, u"-s"_s, path}),
          Message::tr("%1 was not written. Check the quorum.", {path})}});
}

NodeName nodeAwaitingMaintenance(const SetupState &state)
{
    const NodeName node(pveRecord(state, pendingMaintenanceRecord));
    const bool awaits
        = state.isPairUp() && hasPveHaResources(state) && state.spec.nodeNames().contains(node);
    return awaits ? node : NodeName();
}

void addMaintenanceAfterJoin(const SetupSpec &spec, const NodeName &joining, ActionPlan &plan)
{
    warn(plan, "setup.cluster.standby", endMaintenanceAdvice(joining));
    plan.changes.othersUnpredicted = true;
    plan.steps.push_back(maintenanceAfterJoinStep(spec.peerOf(joining).name, joining));
    plan.steps.push_back(pveDeleteRecordsStep(spec, {pendingMaintenanceRecord}));
}

Message endMaintenanceAdvice(const NodeName &node)
{
    return Message::tr(
        "Setup leaves %1 in maintenance, so there is no failover. Once its storage and replicas "
        "are ready, end the maintenance from the node's menu, or run: %2",
        {node.text(), binomectlLine(u"node"_s, {u"end-maintenance"_s, node.text()})});
}
} // namespace Core

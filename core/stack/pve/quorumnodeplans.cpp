// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/quorumnodeplans.h"

#include "core/action/steps/steps.h"
#include "core/base/nodescript.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/quorumnode.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/pvesteps.h"
#include "core/stack/pve/quorumnoderules.h"

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
void reportQuorumNodeUse(ActionPlan &plan, Severity severity, const QList<ServiceName> &services,
                         const PveHaStatus &status, const ClusterSnapshot &snapshot)
{
    // Blockers: service.quorumNode
    addFinding(plan, severity, "service.quorumNode",
               Message::tr("HA may move these guests to the quorum server: %1. %2",
                           {listOf(services, &ServiceName::text),
                            MessageList{keepOnPairAdvice(services, status, snapshot)}}),
               "rule 19");
}

Command pairRuleCommand(const ServiceName &service, const QString &nodes, const PveHaStatus &status)
{
    Command command = scriptCommand(nodeScript(u"pve-pair-rule.sh"_s),
                                    {pairRuleName.toString(), service.text(), nodes});
    command.timeout = 60s;
    command.shownAs
        = u"ha-manager rules add|set node-affinity %1 --resources ...,%2 --nodes %3 --strict 1 || ha-manager set %2 --group %1"_s
              .arg(pairRuleName, service.text(), nodes);
    if (!firstWith(status.resources, &PveHaResource::name, service))
        command.shownAs.prepend(u"ha-manager add %1 --state ignored; "_s.arg(service.text()));
    return command;
}
} // namespace

bool blockWithThreeNodes(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    const Message advice = quorumNodeAdvice(snapshot);
    if (advice.isEmpty())
        return false;
    plan.findings.clear();
    plan.steps.clear();
    plan.query.reset();
    plan.changes = {};
    block(plan, "cluster.pair",
          Message::tr("This action requires exactly two nodes, but %1", {MessageList{advice}}));
    return true;
}

void checkGuestsStayOnPair(ActionPlan &plan, Severity severity, const NodeName &node,
                           const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    if (!status)
        return;
    QList<ServiceName> services;
    for (const PveHaService &service : status->services) {
        if ((service.node == node || service.target == node)
            && mayUseQuorumNode(service.name, *status, snapshot))
            services << service.name;
    }
    if (!services.isEmpty())
        reportQuorumNodeUse(plan, severity, services, *status, snapshot);
}

std::vector<Step> keepOnPairSteps(ActionPlan &plan, const ServiceName &service,
                                  const ClusterSnapshot &snapshot)
{
    const NodeName by = haManagerNode(snapshot);
    const PveHaStatus *status = freshFact(snapshot, by, &Machine::pveHa);
    if (!status || !mayUseQuorumNode(service, *status, snapshot))
        return {};
    if (!nodeRulesOf(service, *status).isEmpty()) {
        reportQuorumNodeUse(plan, Severity::Blocker, {service}, *status, snapshot);
        return {};
    }
    const PveHaRule pair = pairRuleFor({}, snapshot);
    const PveHaRule *existing = firstWith(status->rules, &PveHaRule::name, pair.name);
    if (existing
        && (!existing->strict || existing->avoidsNodes
            || existing->priorities != pair.priorities)) {
        block(
            plan, "service.pairRule",
            Message::tr(
                "The HA rule or group %1 was modified. Restrict it to %2 again, without priorities",
                {pair.name, nodeListOf(pair)}));
        return {};
    }
    const auto isKeptOff = [service, by](const ClusterSnapshot &now) {
        const PveHaStatus *current = freshFact(now, by, &Machine::pveHa);
        return current && !mayUseQuorumNode(service, *current, now);
    };
    return {commandStep(
        {.title = Message::tr("Keep %1 off the quorum server", {service.text()}),
         .copies = CopyEffects::none(),
         .timeout = 2min,
         .pointOfNoReturn = true,
         .isSkippable = true},
        by, pairRuleCommand(service, nodeListOf(pair), *status),
        conditionFrom(isKeptOff,
                      Message::tr("no strict HA rule keeps these guests off the quorum server: %1",
                                  {service.text()})))};
}
} // namespace Core

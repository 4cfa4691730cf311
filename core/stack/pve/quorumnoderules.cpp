// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/quorumnoderules.h"

#include "core/base/command.h"
#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/quorumnode.h"
#include "core/stack/pve/haruleconflicts.h"
#include "core/stack/pve/harules.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
bool sharesServiceWith(const PveHaRule &rule, const QList<ServiceName> &services)
{
    return std::ranges::find_first_of(rule.services, services) != rule.services.end();
}

QStringList serviceIdsOf(const QList<ServiceName> &services)
{
    QStringList ids;
    for (const ServiceName &service : services)
        ids << service.text();
    return ids;
}

QString haManagerLine(const QStringList &arguments)
{
    return QString::fromUtf8(shellLine({u"ha-manager"_s, arguments}));
}

// Keeps the order of preference. A rule that is not strict also allows the nodes that it omits.
QString restrictRuleCommand(const PveHaRule &rule, const ClusterSnapshot &snapshot)
{
    PveHaRule restricted = pairRuleFor({}, snapshot);
    const bool listsBoth = std::ranges::all_of(nodesOf(snapshot), [&rule](const NodeName &node) {
        return rule.priorityOf(node).has_value();
    });
    for (const NodeName &node : nodesOf(snapshot))
        restricted.priorities[node]
            = listsBoth ? rule.priorities.value(node) : int(rule.priorityOf(node).has_value());
    const QString nodes = nodeListOf(restricted);
    if (rule.isGroup)
        return haManagerLine(
            {u"groupset"_s, rule.name, u"--nodes"_s, nodes, u"--restricted"_s, u"1"_s});
    QStringList arguments{u"rules"_s,   u"set"_s, u"node-affinity"_s, rule.name,
                          u"--nodes"_s, nodes,    u"--strict"_s,      u"1"_s};
    if (rule.avoidsNodes)
        arguments << u"--affinity"_s << u"positive"_s;
    return haManagerLine(arguments);
}

QStringList joinPairGroupCommands(const PveHaRule &pair, const PveHaStatus &status)
{
    QStringList commands;
    if (!firstWith(status.rules, &PveHaRule::name, pair.name))
        commands << haManagerLine(
            {u"groupadd"_s, pair.name, u"--nodes"_s, nodeListOf(pair), u"--restricted"_s, u"1"_s});
    for (const ServiceName &service : pair.services)
        commands << haManagerLine({u"set"_s, service.text(), u"--group"_s, pair.name});
    return commands;
}

QString joinPairRuleCommand(const PveHaRule &pair, const PveHaStatus &status)
{
    const PveHaRule *existing = firstWith(status.rules, &PveHaRule::name, pair.name);
    const QList<ServiceName> services
        = existing ? existing->services + pair.services : pair.services;
    return haManagerLine({u"rules"_s, existing ? u"set"_s : u"add"_s, u"node-affinity"_s, pair.name,
                          u"--resources"_s, serviceIdsOf(services).join(u','), u"--nodes"_s,
                          nodeListOf(pair), u"--strict"_s, u"1"_s});
}

// A stopped service counts too, because HA also recovers it to another node.
QList<ServiceName> servicesThatMayUseQuorumNode(const PveHaStatus &status,
                                                const ClusterSnapshot &snapshot)
{
    QList<ServiceName> services;
    for (const PveHaResource &resource : status.resources) {
        if (!resource.ignored && mayUseQuorumNode(resource.name, status, snapshot))
            services << resource.name;
    }
    return services;
}
} // namespace

PveHaRule pairRuleFor(const QList<ServiceName> &services, const ClusterSnapshot &snapshot)
{
    PveHaRule rule{
        .name = pairRuleName.toString(), .services = services, .priorities = {}, .strict = true};
    for (const NodeName &node : nodesOf(snapshot))
        rule.priorities.insert(node, 0);
    return rule;
}

QString nodeListOf(const PveHaRule &rule)
{
    QStringList nodes;
    for (const auto &[node, priority] : rule.priorities.asKeyValueRange())
        nodes << (priority == 0 ? node.text() : u"%1:%2"_s.arg(node.text()).arg(priority));
    return nodes.join(u',');
}

QList<const PveHaRule *> nodeRulesOf(const ServiceName &service, const PveHaStatus &status)
{
    const QList<ServiceName> together = servicesKeptWith(service, status);
    QList<const PveHaRule *> rules;
    for (const PveHaRule &rule : status.rules) {
        if (rule.kind == PveRuleKind::Nodes && sharesServiceWith(rule, together))
            rules << &rule;
    }
    return rules;
}

bool mayUseQuorumNode(const ServiceName &service, const PveHaStatus &status,
                      const ClusterSnapshot &snapshot)
{
    const ConfiguredNode *third = quorumNodeOf(snapshot);
    return third && std::ranges::none_of(nodeRulesOf(service, status), [&](const PveHaRule *rule) {
               return rule->strict && !rule->priorityOf(third->name)
                   && !isDroppedByManager(*rule, status);
           });
}

Message keepOnPairAdvice(const QList<ServiceName> &services, const PveHaStatus &status,
                         const ClusterSnapshot &snapshot)
{
    PveHaRule pair = pairRuleFor({}, snapshot);
    QStringList commands;
    for (const ServiceName &service : services) {
        const PveHaRule *rule = nodeRulesOf(service, status).value(0);
        if (rule && isDroppedByManager(*rule, status))
            return Message::tr("HA ignores the rule %1, because it conflicts with another rule. "
                               "Correct the conflict that “ha-manager rules config” reports",
                               {rule->name});
        if (rule)
            commands << restrictRuleCommand(*rule, snapshot);
        else
            pair.services << service;
    }
    // Only an existing rule or group shows which of the two the cluster uses.
    if (status.rules.isEmpty())
        return Message::tr(
            "On Proxmox VE 9, run “%1”. On earlier releases, run “%2”",
            {joinPairRuleCommand(pair, status), joinPairGroupCommands(pair, status).join(u"; ")});
    if (!pair.services.isEmpty() && std::ranges::any_of(status.rules, &PveHaRule::isGroup))
        commands << joinPairGroupCommands(pair, status);
    else if (!pair.services.isEmpty())
        commands << joinPairRuleCommand(pair, status);
    commands.removeDuplicates();
    return Message::tr("Run “%1” on a node", {commands.join(u"; ")});
}

Problems quorumNodeProblems(const ClusterSnapshot &snapshot)
{
    const ConfiguredNode *third = quorumNodeOf(snapshot);
    if (!third)
        return {};
    const std::vector<NodeFact<PveHaStatus>> nodes = reportsOfFact(snapshot, &Machine::pveHa);
    if (nodes.empty())
        return {};
    const NodeFact<PveHaStatus> &source = nodes.front();
    const QList<ServiceName> services = servicesThatMayUseQuorumNode(source.reported, snapshot);
    if (services.isEmpty())
        return {};
    const QString name = third->name.text();
    return {{.kind = ProblemKind::QuorumNodeEligible,
             .subject = name,
             .consequence
             = Message::tr("no strict HA rule keeps these guests off the quorum server: %1",
                           {shortList(serviceIdsOf(services))}),
             .evidence = {source.evidence},
             .nextStep = keepOnPairAdvice(services, source.reported, snapshot)}};
}
} // namespace Core

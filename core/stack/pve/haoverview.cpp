// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/haoverview.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/stack/pve/haservices.h"

#include <algorithm>

namespace Core
{
namespace
{
HaManagerState managerStateOf(const PveHaStatus *current)
{
    if (!current)
        return HaManagerState::Unknown;
    if (current->disarming)
        return HaManagerState::Disarming;
    if (current->disarmed)
        return HaManagerState::Disarmed;
    return current->idle ? HaManagerState::Idle : HaManagerState::Active;
}

// A node without quorum cannot write its LRM status, so a status that has stopped changing proves
// nothing.
void fillLrmStatus(HaNodeOverview &node, const PveHaStatus *current,
                   const ClusterSnapshot &snapshot)
{
    const PveHaStatus *nodeStatus = freshFact(snapshot, node.name, &Machine::pveHa);
    const PveHaStatus *status = nodeStatus ? nodeStatus : current;
    const PveLrm *lrm = status ? firstWith(status->lrms, &PveLrm::node, node.name) : nullptr;
    if (!lrm || lrm->silentFor)
        return;
    node.lrmState = lrm->state;
    node.lrmMode = lrm->mode;
    node.watchdogArmed = isWatchdogArmed(node.name, *status);
}

HaNodeOverview haNodeOverviewOf(const NodeName &name, const PveHaStatus *current,
                                const ClusterSnapshot &snapshot)
{
    HaNodeOverview node;
    node.name = name;
    if (current) {
        node.guests = int(std::ranges::count(current->services, name, &PveHaService::node));
        // An idle manager does not update the states of the nodes.
        const PveHaNode *member = firstWith(current->nodes, &PveHaNode::name, name);
        if (member && !current->idle)
            node.state = word(member->state);
    }
    fillLrmStatus(node, current, snapshot);
    if (!isMachineReachable(machineOf(snapshot, name))) {
        node.summary = Message::tr("%1 is unreachable", {name.text()});
        return node;
    }
    const Consequence services = haDaemonReadinessOf(name, snapshot);
    node.verdict = services.state;
    node.summary = services.text;
    return node;
}

Message shutdownEffectOf(PveShutdownPolicy policy)
{
    switch (policy) {
    case PveShutdownPolicy::Freeze:
        return Message::tr("HA guests stay down until their node is back");
    case PveShutdownPolicy::Failover:
        return Message::tr("HA guests stop, then restart on the other node");
    case PveShutdownPolicy::Migrate:
        return Message::tr("HA guests migrate first, and return afterwards");
    case PveShutdownPolicy::Conditional:
        break;
    }
    return Message::tr(
        "HA guests stay down during a reboot, and restart on the other node after a shutdown");
}
} // namespace

HaOverview haOverviewOf(const ClusterSnapshot &snapshot)
{
    const PveHaStatus *current = currentHaStatus(snapshot);
    HaOverview overview;
    overview.manager = managerStateOf(current);
    if (current && !current->idle)
        overview.master = current->coordinator;
    for (const NodeName &name : nodesOf(snapshot))
        overview.nodes << haNodeOverviewOf(name, current, snapshot);

    // The configuration stays readable while the manager's state is outdated.
    const PveHaStatus *configured = current;
    for (const NodeFact<PveHaStatus> &node : reportsOfFact(snapshot, &Machine::pveHa)) {
        if (!configured)
            configured = &node.reported;
    }
    if (configured) {
        overview.shutdownPolicy = configured->shutdownPolicy;
        overview.rules = configured->rules;
    }
    return overview;
}

bool isIgnoredByHa(int guest, const ClusterSnapshot &snapshot)
{
    const auto isEntryOfGuest = [guest](const PveHaResource &resource) {
        return resource.ignored && resource.name.text().section(u':', 1).toInt() == guest;
    };
    const auto nodes = reportsOfFact(snapshot, &Machine::pveHa);
    return !nodes.empty() && firstOf(nodes.front().reported.resources, isEntryOfGuest);
}

Message textOf(HaManagerState state)
{
    switch (state) {
    case HaManagerState::Active:
        return Message::tr("active");
    case HaManagerState::Idle:
        return Message::tr("idle (no guest is under HA)");
    case HaManagerState::Disarming:
        return Message::tr("disarming");
    case HaManagerState::Disarmed:
        return Message::tr("disarmed (guests will not fail over)");
    case HaManagerState::Unknown:
        break;
    }
    return Message::tr("unknown");
}

QString nameOf(PveShutdownPolicy policy)
{
    constexpr std::array names{"conditional", "freeze", "failover", "migrate"};
    static_assert(names.size() == size_t(PveShutdownPolicy::Migrate) + 1);
    return QString::fromLatin1(names.at(size_t(policy)));
}

Message shutdownPolicyTextOf(const HaOverview &overview)
{
    if (!overview.shutdownPolicy)
        return Message::tr("unknown");
    const PveShutdownPolicy policy = *overview.shutdownPolicy;
    return message("%1 (%2)", {nameOf(policy), MessageList{shutdownEffectOf(policy)}});
}

Message watchdogTextOf(const HaNodeOverview &node)
{
    if (!node.watchdogArmed)
        return {};
    return *node.watchdogArmed ? Message::tr("armed") : Message::tr("not armed");
}

Message kindTextOf(const PveHaRule &rule)
{
    if (rule.isGroup)
        return rule.strict ? Message::tr("Group, restricted") : Message::tr("Group");
    if (rule.kind == PveRuleKind::Apart)
        return Message::tr("Keep separate");
    if (rule.kind == PveRuleKind::Together)
        return Message::tr("Keep together");
    if (rule.avoidsNodes)
        return rule.strict ? Message::tr("Avoid nodes, strict") : Message::tr("Avoid nodes");
    return rule.strict ? Message::tr("Node affinity, strict") : Message::tr("Node affinity");
}

QString nodesTextOf(const PveHaRule &rule)
{
    QList<NodeName> nodes = rule.priorities.keys();
    std::ranges::stable_sort(nodes, std::ranges::greater(),
                             [&rule](const NodeName &node) { return rule.priorities.value(node); });
    QStringList parts;
    for (const NodeName &node : std::as_const(nodes)) {
        const int priority = rule.priorities.value(node);
        parts << (priority == 0 ? node.text() : node.text() + u':' + QString::number(priority));
    }
    return parts.join(QStringLiteral(", "));
}

QString servicesTextOf(const PveHaRule &rule)
{
    QStringList names;
    for (const ServiceName &service : rule.services)
        names << service.text();
    return names.join(QStringLiteral(", "));
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/haruleconflicts.h"

#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
using HaRuleSet = QSet<const PveHaRule *>;

// Rules that act as one, with all their services.
struct HaRuleBundle {
    HaRuleSet rules;
    QSet<ServiceName> services;
};

HaRuleBundle bundleOfRule(const PveHaRule &rule)
{
    return {{&rule}, {rule.services.cbegin(), rule.services.cend()}};
}

class HaRuleConflicts
{
public:
    explicit HaRuleConflicts(const PveHaStatus &status) : m_rules(status.rules)
    {
        for (const PveHaNode &node : status.nodes)
            m_nodes << node.name;
        // An idle manager lists no nodes.
        for (const PveLrm &lrm : status.nodes.isEmpty() ? status.lrms : QList<PveLrm>())
            m_nodes << lrm.node;
        for (const PveHaRule &rule : m_rules) {
            if (rule.kind == PveRuleKind::Nodes)
                checkNodeRule(rule);
            else
                checkResourceRule(rule);
        }
        for (const HaRuleBundle &bundle : positiveBundles())
            checkPositiveBundle(bundle);
    }

    bool drops(const PveHaRule &rule) const { return m_dropped.contains(&rule); }

private:
    static qsizetype sharedCount(const PveHaRule &rule, const QSet<ServiceName> &services)
    {
        return std::ranges::count_if(rule.services, [&services](const ServiceName &name) {
            return services.contains(name);
        });
    }

    HaRuleSet nodeRulesFor(const QSet<ServiceName> &services) const
    {
        HaRuleSet found;
        for (const PveHaRule &rule : m_rules) {
            if (rule.kind == PveRuleKind::Nodes && sharedCount(rule, services) > 0)
                found << &rule;
        }
        return found;
    }

    // Whether the rule is strict makes no difference to the manager's checks.
    QSet<NodeName> preferredNodes(const PveHaRule &rule) const
    {
        const QSet<NodeName> listed(rule.priorities.keyBegin(), rule.priorities.keyEnd());
        return rule.avoidsNodes ? m_nodes - listed : listed;
    }

    void checkNodeRule(const PveHaRule &rule)
    {
        const bool hasPriority
            = std::ranges::any_of(rule.priorities, [](int priority) { return priority != 0; });
        const bool avoidsAll = !m_nodes.isEmpty() && preferredNodes(rule).isEmpty();
        if ((rule.avoidsNodes && (hasPriority || avoidsAll))
            || nodeRulesFor(bundleOfRule(rule).services).size() > 1)
            m_dropped << &rule;
    }

    void checkResourceRule(const PveHaRule &rule)
    {
        const QSet<ServiceName> services = bundleOfRule(rule).services;
        const bool separates = rule.kind == PveRuleKind::Apart;
        if (services.size() < 2
            || (separates && !m_nodes.isEmpty() && services.size() > m_nodes.size()))
            m_dropped << &rule;
        const HaRuleSet nodeRules = nodeRulesFor(services);
        bool hasSeveralPriorities = false;
        QSet<NodeName> nodes;
        QSet<ServiceName> located;
        for (const PveHaRule *nodeRule : nodeRules) {
            const QSet<int> priorities(nodeRule->priorities.cbegin(), nodeRule->priorities.cend());
            hasSeveralPriorities = hasSeveralPriorities || priorities.size() > 1;
            nodes += preferredNodes(*nodeRule);
            located += bundleOfRule(*nodeRule).services & services;
        }
        if (hasSeveralPriorities || (separates && nodes.size() < located.size()))
            m_dropped += nodeRules + HaRuleSet{&rule};
    }

    QList<HaRuleBundle> positiveBundles() const
    {
        QList<HaRuleBundle> bundles;
        for (const PveHaRule &rule : m_rules) {
            if (rule.kind != PveRuleKind::Together)
                continue;
            HaRuleBundle merged = bundleOfRule(rule);
            bundles.removeIf([&merged](const HaRuleBundle &other) {
                if (!other.services.intersects(merged.services))
                    return false;
                merged.rules += other.rules;
                merged.services += other.services;
                return true;
            });
            bundles << merged;
        }
        return bundles;
    }

    void checkPositiveBundle(const HaRuleBundle &bundle)
    {
        if (const HaRuleSet nodeRules = nodeRulesFor(bundle.services); nodeRules.size() > 1)
            m_dropped += nodeRules + bundle.rules;
        for (const PveHaRule &rule : m_rules) {
            if (rule.kind == PveRuleKind::Apart && sharedCount(rule, bundle.services) > 1)
                m_dropped += bundle.rules + HaRuleSet{&rule};
        }
    }

    const QList<PveHaRule> &m_rules;
    QSet<NodeName> m_nodes;
    HaRuleSet m_dropped;
};
} // namespace

bool isDroppedByManager(const PveHaRule &rule, const PveHaStatus &status)
{
    return HaRuleConflicts(status).drops(rule);
}
} // namespace Core

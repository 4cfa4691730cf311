// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/drbdconfigproblems.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/health.h"
#include "core/model/health/problemtypes.h"
#include "core/model/prediction/clusterkind.h"

#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
bool allowsDualPrimary(const DrbdResourceConfig &resource)
{
    return isSet(resource, QStringLiteral("net/allow-two-primaries"));
}

QString valueOf(const DrbdResourceConfig &resource, const char *key)
{
    const DrbdSetting *setting = settingOf(resource, QString::fromLatin1(key));
    return setting ? setting->value : QString();
}

// The first argument is the resource.
Problem drbdRuleProblem(ProblemKind kind, const char *text, const QList<Argument> &arguments,
                        const EvidenceRef &evidence)
{
    Problem problem = makeProblem(kind, std::get<QString>(arguments.first()),
                                  message(text, arguments), evidence);
    if (problem.statusEntry)
        problem.statusEntry->source = problem.code();
    return problem;
}

// LINSTOR writes one file per node, overwrites any edit, and uses quorum instead of fencing.
QList<DrbdResourceConfig> resourcesConfiguredByHand(const DrbdConfig &config)
{
    QList<DrbdResourceConfig> resources = config.resources;
    resources.removeIf([](const DrbdResourceConfig &resource) {
        return std::ranges::any_of(resource.settings, [](const DrbdSetting &setting) {
            return setting.file.startsWith(u"/var/lib/linstor.d/");
        });
    });
    return resources;
}

// `isManaged`: the cluster manager starts DRBD, so the node does not wait for its peer at boot.
void checkDrbdResourceConfig(Problems &problems, const DrbdResourceConfig &resource,
                             const EvidenceRef &evidence, bool isManaged)
{
    const auto find = [&](ProblemKind kind, const char *text, const QList<Argument> &more = {}) {
        problems << drbdRuleProblem(kind, text, QList<Argument>{resource.name.text()} + more,
                                    evidence);
    };
    if (allowsDualPrimary(resource) && !fencesPeer(resource))
        find(ProblemKind::NoDrbdFencing,
             QT_TRANSLATE_NOOP("Core",
                               "%1 allows dual-primary without DRBD fencing, so both nodes keep "
                               "writing if the replication link fails. Use fencing "
                               "resource-and-stonith with a tested fence-peer handler"));
    const QString protocol = valueOf(resource, "net/protocol");
    if (allowsDualPrimary(resource) && !protocol.isEmpty() && protocol != QStringLiteral("C"))
        find(ProblemKind::UnsafeProtocol,
             QT_TRANSLATE_NOOP("Core",
                               "%1 allows dual-primary with protocol %2. Only protocol C keeps "
                               "both copies identical"),
             {protocol});
    const QString policy = valueOf(resource, "net/after-sb-2pri");
    if (!policy.isEmpty() && policy != QStringLiteral("disconnect"))
        find(ProblemKind::DiscardingPolicy,
             QT_TRANSLATE_NOOP("Core",
                               "%1 resolves a dual-primary split brain automatically "
                               "(after-sb-2pri %2). Writes are discarded without confirmation"),
             {policy});
    // Never advise a finite timeout: it could start one side alone on the older copy.
    const QString wait = valueOf(resource, "startup/wfc-timeout");
    if (!isManaged && (wait.isEmpty() || wait == QStringLiteral("0")))
        find(ProblemKind::EndlessBootWait,
             QT_TRANSLATE_NOOP(
                 "Core",
                 "A node that boots alone will wait indefinitely for its DRBD peer on resource %1. "
                 "Keep an out-of-band console available, such as Serial over LAN"));
}

bool doBothNodesRunGuests(const ClusterSnapshot &snapshot)
{
    QSet<NodeName> hosts;
    for (const GuestView &guest : guestsOf(snapshot))
        hosts += QSet<NodeName>(guest.hosts.begin(), guest.hosts.end());
    return hosts.size() > 1;
}

void checkMachineDrbdConfig(Problems &problems, const NodeFact<DrbdConfig> &node,
                            const ClusterSnapshot &snapshot)
{
    const QList<DrbdResourceConfig> resources = resourcesConfiguredByHand(node.reported);
    const bool isManaged
        = !kindOf(snapshot).fixedDrbdRoleReason(node.machine.name, snapshot).isEmpty();
    for (const DrbdResourceConfig &resource : resources)
        checkDrbdResourceConfig(problems, resource, node.evidence, isManaged);
    if (resources.size() == 1 && allowsDualPrimary(resources.first())
        && doBothNodesRunGuests(snapshot))
        problems << drbdRuleProblem(
            ProblemKind::OneResourceForBothNodes,
            QT_TRANSLATE_NOOP("Core",
                              "%1 is the only resource and guests run on both nodes, so any "
                              "split-brain recovery loses writes. Use one resource per node"),
            {resources.first().name.text()}, node.evidence);
}

// Omits the file positions, which do not count as a difference.
QMap<QString, QString> settingValues(const DrbdResourceConfig &resource)
{
    QMap<QString, QString> all;
    for (auto item = resource.settings.begin(); item != resource.settings.end(); ++item)
        all.insert(item.key(), item->value);
    return all;
}

void checkConfigDifferences(Problems &problems, const NodeFact<DrbdConfig> &a,
                            const NodeFact<DrbdConfig> &b)
{
    for (const DrbdResourceConfig &resource : resourcesConfiguredByHand(a.reported)) {
        const DrbdResourceConfig *other = resourceNamed(b.reported, resource.name);
        if (other && resource.hosts == other->hosts
            && settingValues(resource) == settingValues(*other))
            continue;
        problems << drbdRuleProblem(
            ProblemKind::DrbdSettingsDiffer,
            QT_TRANSLATE_NOOP("Core", "%1 is configured differently on %2 and %3"),
            {resource.name.text(), a.machine.name.text(), b.machine.name.text()}, a.evidence);
        problems.last().evidence << b.evidence;
    }
}

// Merges identical results from both nodes into one, with the evidence of each.
Problems mergedProblems(const Problems &problems)
{
    Problems result;
    for (const Problem &problem : problems) {
        Problem *same = firstOf(result, [&problem](const Problem &known) {
            return known.consequence == problem.consequence;
        });
        if (same)
            same->evidence << problem.evidence;
        else
            result << problem;
    }
    return result;
}
} // namespace

Problems drbdConfigProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    const std::vector<NodeFact<DrbdConfig>> nodes = reportsOfFact(snapshot, &Machine::drbdConfig);
    for (const NodeFact<DrbdConfig> &node : nodes)
        checkMachineDrbdConfig(problems, node, snapshot);
    if (nodes.size() == 2 && peerOf(snapshot, nodes[0].machine.name) == nodes[1].machine.name)
        checkConfigDifferences(problems, nodes[0], nodes[1]);
    problems = mergedProblems(problems);
    std::ranges::stable_sort(problems, std::ranges::greater(), &Problem::state);
    return problems;
}
} // namespace Core

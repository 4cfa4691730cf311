// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/drbdfindings.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/health.h"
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

Finding finding(const char *id, Severity severity, const char *text,
                const QList<Argument> &arguments, const EvidenceRef &evidence)
{
    Finding found = makeProbeFinding(id, severity, text, arguments, evidence);
    found.source = found.id;
    return found;
}

// `isManaged`: the cluster manager starts DRBD, so the node does not wait for its peer at boot.
void checkDrbdResourceConfig(QList<Finding> &findings, const DrbdResourceConfig &resource,
                             const EvidenceRef &evidence, bool isManaged)
{
    const auto find = [&](const char *id, Severity severity, const char *text,
                          const QList<Argument> &more = {}) {
        findings << finding(id, severity, text, QList<Argument>{resource.name.text()} + more,
                            evidence);
    };
    if (allowsDualPrimary(resource) && !fencesPeer(resource))
        find("C20", Severity::Warning,
             QT_TRANSLATE_NOOP("Core",
                               "%1 allows dual-primary without DRBD fencing, so both nodes keep "
                               "writing if the replication link fails. Use fencing "
                               "resource-and-stonith with a tested fence-peer handler"));
    const QString protocol = valueOf(resource, "net/protocol");
    if (allowsDualPrimary(resource) && !protocol.isEmpty() && protocol != QStringLiteral("C"))
        find("C21", Severity::Blocker,
             QT_TRANSLATE_NOOP("Core",
                               "%1 allows dual-primary with protocol %2. Only protocol C keeps "
                               "both copies identical"),
             {protocol});
    const QString policy = valueOf(resource, "net/after-sb-2pri");
    if (!policy.isEmpty() && policy != QStringLiteral("disconnect"))
        find("C22", Severity::Warning,
             QT_TRANSLATE_NOOP("Core",
                               "%1 resolves a dual-primary split brain automatically "
                               "(after-sb-2pri %2). Writes are discarded without confirmation"),
             {policy});
    // Never advise a finite timeout: it could start one side alone on the older copy.
    const QString wait = valueOf(resource, "startup/wfc-timeout");
    if (!isManaged && (wait.isEmpty() || wait == QStringLiteral("0")))
        find("C23", Severity::Warning,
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

void checkMachineDrbdConfig(QList<Finding> &findings, const NodeFact<DrbdConfig> &node,
                            const ClusterSnapshot &snapshot)
{
    const QList<DrbdResourceConfig> &resources = node.reported.resources;
    const bool isManaged
        = !kindOf(snapshot).fixedDrbdRoleReason(node.machine.name, snapshot).isEmpty();
    for (const DrbdResourceConfig &resource : resources)
        checkDrbdResourceConfig(findings, resource, node.evidence, isManaged);
    if (resources.size() == 1 && allowsDualPrimary(resources.first())
        && doBothNodesRunGuests(snapshot))
        findings << finding(
            "C24", Severity::Warning,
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

void checkConfigDifferences(QList<Finding> &findings, const NodeFact<DrbdConfig> &a,
                            const NodeFact<DrbdConfig> &b)
{
    for (const DrbdResourceConfig &resource : a.reported.resources) {
        const DrbdResourceConfig *other = resourceNamed(b.reported, resource.name);
        if (other && resource.hosts == other->hosts
            && settingValues(resource) == settingValues(*other))
            continue;
        findings << finding("drbd.differs", Severity::Warning,
                            QT_TRANSLATE_NOOP("Core", "%1 is configured differently on %2 and %3"),
                            {resource.name.text(), a.machine.name.text(), b.machine.name.text()},
                            a.evidence);
        findings.last().evidence << b.evidence;
    }
}

// Merges identical results from both nodes into one, with the evidence of each.
QList<Finding> mergedFindings(const QList<Finding> &findings)
{
    QList<Finding> result;
    for (const Finding &finding : findings) {
        Finding *same = firstOf(result, [&finding](const Finding &known) {
            return known.id == finding.id && known.text == finding.text;
        });
        if (same)
            same->evidence << finding.evidence;
        else
            result << finding;
    }
    return result;
}
} // namespace

QList<Finding> drbdFindings(const ClusterSnapshot &snapshot)
{
    QList<Finding> findings;
    const std::vector<NodeFact<DrbdConfig>> nodes = reportsOfFact(snapshot, &Machine::drbdConfig);
    for (const NodeFact<DrbdConfig> &node : nodes)
        checkMachineDrbdConfig(findings, node, snapshot);
    if (nodes.size() == 2 && peerOf(snapshot, nodes[0].machine.name) == nodes[1].machine.name)
        checkConfigDifferences(findings, nodes[0], nodes[1]);
    findings = mergedFindings(findings);
    std::ranges::stable_sort(findings, std::ranges::greater(), &Finding::severity);
    return findings;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officepairs.h"

#include "core/action/safety/safeguards.h"
#include "core/setup/stages.h"

#include <QRegularExpression>

#include <algorithm>

// How an operator of Office carries out the sentences that Binôme shows him.
namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
struct OfficeInstruction {
    const char *pattern; // a node that it names is the first capture
    const char *events; // NODE is that node, or else each node
    bool (*isNeeded)(const Office::Host &host);
};

constexpr std::array officeInstructions{
    OfficeInstruction{
        "(?:Repair|Restore|Check) the (?:cluster links?|cable|network|replication link)",
        "heal sync", [](const Office::Host &host) { return host.world().cut.contains("drbd"); }},
    OfficeInstruction{
        "(?:Repair|Restore|Check) the (?:cluster links?|cable|network)|and the network", "heal lan",
        [](const Office::Host &host) { return host.world().cut.contains("lan"); }},
    OfficeInstruction{"quorum server|restore its vote", "boot quorum",
                      [](const Office::Host &host) { return !host.world().quorum.mains; }},
    // The node stays off until a plan or a sentence powers it on.
    OfficeInstruction{"Check the power and the network of (?:(node\\d)|the site)|Check its power "
                      "supply|Find the cause, then power it on|power it on or reset it first",
                      "boot NODE; power-off NODE",
                      [](const Office::Host &host) { return !host.machine().mains; }},
    OfficeInstruction{"reconnect the missing disks|is SUSPENDED\\. Check", "clear-faults NODE",
                      [](const Office::Host &host) { return host.local().pool.suspended; }},
    OfficeInstruction{"(?:Fix|Find) the cause", "clear-faults NODE",
                      [](const Office::Host &host) { return !host.local().failingStarts.empty(); }},
};
} // namespace

// He remembers the instruction while the node is off: take its guests over, then power it on.
QList<ManualStep> OfficePairs::takeoversBeforeReplacement()
{
    for (const auto &[id, job] : state().shared.jobs) {
        if (state().shared.guests.at(id).node != m_offForTakeovers)
            continue;
        const ActionPlan takeover = plan({.kind = VerbKind::TakeOverGuest, .vmid = id});
        if (takeover.blocked()
            && logText(takeover.findings.first().text).contains(u"remove it from HA"))
            return {{.plan = plan({.kind = VerbKind::ReleaseGuest, .vmid = id})}};
        return {{.plan = takeover, .isDemanded = true}};
    }
    return {{.events = u"power-on "_s + nodeName(m_offForTakeovers).text()}};
}

QList<ManualStep> OfficePairs::replacementStepsAskedBy(const QString &sentence)
{
    if (m_offForTakeovers != 0 && world().node(m_offForTakeovers).stage == Lab::Stage::Off)
        return takeoversBeforeReplacement();
    const auto isNew
        = [](const Lab::Node &node) { return !node.installed.clustered && node.running(); };
    const auto node = std::ranges::find_if(world().nodes, isNew);
    if (node == world().nodes.end())
        return {};
    const QString name = nodeName(node->id).text();
    if (node->installed.wiped && sentence.contains(u"fingerprint"))
        return {{.events = u"trust "_s + name}};
    const SetupState surveyed = m_replacement.survey();
    const Stage *stage = stageNamed(u"replace-node"_s, platformOf(surveyed));
    if (!stage || !sentence.contains(u"Node replacement"))
        return {};
    const SnapshotPtr now = snapshot();
    const ActionPlan replacement
        = withSafeguards(planStage(*stage, StageDirection::Apply, {surveyed, *now}), *now);
    const QString obstacle
        = replacement.blocked() ? logText(replacement.findings.first().text) : QString();
    if (obstacle.contains(u"off, take them over")) {
        m_offForTakeovers = node->id;
        return {{.events = u"power-off %1; wait 60"_s.arg(name)}};
    }
    return (obstacle.isEmpty() ? QList<ManualStep>() : stepsAskedBy(obstacle, {}))
        << ManualStep{.plan = replacement};
}

QList<ManualStep> OfficePairs::stepsAskedBy(const QString &sentence, const Problem &problem)
{
    QStringList events;
    for (const OfficeInstruction &instruction : officeInstructions) {
        const auto match
            = QRegularExpression(QString::fromUtf8(instruction.pattern)).match(sentence);
        for (const Office::Host host : office().hosts()) {
            const QString name = nodeName(host.id()).text();
            const QString named = match.captured(1);
            if (match.hasMatch() && (named.isEmpty() || named == name)
                && instruction.isNeeded(host))
                events << QString::fromUtf8(instruction.events).replace(u"NODE"_s, name);
        }
    }
    for (const auto &[id, guest] : state().shared.guests) {
        if (sentence.contains(u"or replicate it to the other node")
            && !guest.unreplicatedDisks.empty())
            events << u"guest-replicate-disks %1"_s.arg(id);
    }
    events.removeDuplicates();
    QList<ManualStep> steps = replacementStepsAskedBy(sentence);
    if (!events.isEmpty())
        steps << ManualStep{.events = events.join(u"; ")};
    // Without a button, a node that has power but is off is started on site.
    if (sentence.startsWith(u"Check the power") && problem.remedy == Remedy::None
        && !problem.node.isEmpty()
        && world().node(nodeNumber(problem.node)).stage == Lab::Stage::Off)
        steps << ManualStep{.events = u"boot "_s + problem.node.text()};
    for (const int node : {1, 2}) {
        if (sentence.contains(u"Run “Start the whole cluster”"))
            steps << ManualStep{.plan = plan({VerbKind::ColdStart, nodeName(node)})};
    }
    return steps;
}
} // namespace Faults

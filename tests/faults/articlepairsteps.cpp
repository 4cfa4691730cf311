// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/dismissplans.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/restoreplan.h"
#include "core/action/splitbrain/splitbrain.h"
#include "tests/faults/articlepairs.h"

#include <QRegularExpression>

#include <algorithm>

// How an operator of the Article cluster carries out the sentences that Binôme shows him.
namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
using Events = QStringList (*)(const Lab::World &world, const Lab::Node &node);

QString operandsOf(const Lab::Node &node, const Lab::Resource &resource)
{
    return QString::fromStdString(' ' + node.name + ' ' + resource.name);
}

QStringList healIfCut(const Lab::World &world, const char *link)
{
    return world.cut.contains(link) ? QStringList{u"heal "_s + QLatin1StringView(link)}
                                    : QStringList();
}

QStringList repairReplicationLink(const Lab::World &world, const Lab::Node &)
{
    return healIfCut(world, "drbd");
}

QStringList repairClusterLink(const Lab::World &world, const Lab::Node &)
{
    return healIfCut(world, "lan");
}

QStringList repairQuorumServer(const Lab::World &world, const Lab::Node &)
{
    return world.quorum.mains ? QStringList() : QStringList{u"boot quorum"_s};
}

// The node stays off until a plan or a sentence powers it on.
QStringList repairPowerSupply(const Lab::World &, const Lab::Node &node)
{
    if (node.mains)
        return {};
    return {u"boot %1; power-off %1"_s.arg(nodeName(node.id).text())};
}

QStringList pressPowerButton(const Lab::World &, const Lab::Node &node)
{
    if (node.stage != Lab::Stage::Off)
        return {};
    return {u"boot "_s + nodeName(node.id).text()};
}

QStringList addMemory(const Lab::World &, const Lab::Node &node)
{
    if (node.memoryMiB == Lab::Node().memoryMiB)
        return {};
    return {u"memory %1 %2"_s.arg(nodeName(node.id).text()).arg(Lab::Node().memoryMiB)};
}

QStringList replaceDisks(const Lab::World &world, const Lab::Node &node)
{
    QStringList events;
    for (const Lab::Resource &resource : world.resources) {
        if (resource.side(node.id).backing == Lab::Backing::Broken && node.running())
            events << u"disk-replace%1; disk-create-md%1"_s.arg(operandsOf(node, resource));
    }
    return events;
}

// The first step of “Replace a node” in the manual; nextStepOfManual() has the others.
QStringList rebuildNode(const Lab::World &world, const Lab::Node &node)
{
    if (!node.installed.wiped || !node.running())
        return {};
    QStringList events{u"copy-files "_s + nodeName(node.id).text()};
    for (const Lab::Resource &resource : world.resources)
        events << u"disk-replace%1; disk-create-md%1; drbd-up%1"_s.arg(operandsOf(node, resource));
    return events;
}

struct Instruction {
    const char *pattern; // a node that it names is the first capture
    Events events;
};

constexpr std::array instructions{
    Instruction{"(?:Repair|Restore|Check) the replication link|Restore the link first",
                repairReplicationLink},
    Instruction{"(?:Repair|Restore|Check) the cluster link|Check the power and the network",
                repairClusterLink},
    Instruction{"Check the quorum server|restore its vote", repairQuorumServer},
    Instruction{"Check the power and the network of (?:(node\\d)|the site)", repairPowerSupply},
    Instruction{"Find the cause, then power it on|Check its power supply", repairPowerSupply},
    Instruction{"(node\\d) is powered off\\. Power it on", pressPowerButton},
    Instruction{"[Bb]ring (node\\d) back", repairPowerSupply},
    Instruction{"Free or add memory|Find the cause in its log", addMemory},
    Instruction{"Replace the disk|“Disk replacement”", replaceDisks},
    Instruction{"“Replace a node” in the manual", rebuildNode},
};

QStringList eventsAskedBy(const QString &sentence, const Lab::World &world)
{
    QStringList events;
    for (const Instruction &instruction : instructions) {
        const auto match
            = QRegularExpression(QString::fromUtf8(instruction.pattern)).match(sentence);
        for (const Lab::Node &node : world.nodes) {
            const QString named = match.captured(1);
            if (match.hasMatch() && (named.isEmpty() || named == nodeName(node.id).text()))
                events << instruction.events(world, node);
        }
    }
    events.removeDuplicates();
    return events;
}

// Without a recommendation, the side with fewer changes is discarded. The repair saves it first.
NodeName sideToDiscard(const SplitBrain &brain)
{
    const auto changed = [](const SplitSide &side) { return side.lost.value_or(Bytes()).value; };
    return brain.proposed.value_or(std::ranges::min(brain.sides, {}, changed).node);
}
} // namespace

// The choices of the split-brain wizard, in its order.
QList<ActionPlan> ArticlePairs::repairPlans(const Problem &problem)
{
    const SnapshotPtr now = snapshot();
    const QString folder = u"/var/lib/vz/dump"_s;
    if (problem.kind == ProblemKind::KeptChanged || problem.kind == ProblemKind::AutoDiscard)
        return {planAcknowledgeLoss(problem.resource, *now)};
    if (problem.kind == ProblemKind::RepairUnfinished)
        return {planRepair({.resource = problem.resource, .folder = folder}, *now)};
    QList<ActionPlan> plans;
    if (problem.kind == ProblemKind::SavedCopy) {
        for (const SavedVersion &version : assessedVersions(*now)) {
            const CopyRequest request{.owner = version.owner, .from = version.node};
            if (version.owner.guest == problem.guest)
                plans << planRestore(request, *now) << planDrop(request, *now);
        }
    } else if (const auto brain = splitBrainOf(*now, problem.resource)) {
        plans << planRepair(
            {.resource = problem.resource, .victim = sideToDiscard(*brain), .folder = folder},
            *now);
    }
    return plans;
}

QList<Verb> ArticlePairs::verbsAskedBy(const QString &sentence, const Problem &problem) const
{
    QList<Verb> verbs;
    const Lab::Resource *resource = world().resource(problem.resource.text().toStdString());
    for (const int node : {1, 2}) {
        if (sentence.contains(u"then connect the resource") && resource
            && resource->side(node).connection == Lab::Connection::StandAlone)
            verbs << Verb{
                .kind = VerbKind::Connect, .node = nodeName(node), .resource = problem.resource};
        if (sentence.contains(
                u"on %1. Replace a failed disk. Otherwise detach"_s.arg(nodeName(node).text()))) {
            for (const VerbKind kind : {VerbKind::Detach, VerbKind::Attach})
                verbs << Verb{.kind = kind,
                              .node = nodeName(node),
                              .resource = ResourceName(problem.subject)};
        }
        if (sentence.contains(u"Run “Start the whole cluster”"))
            verbs << Verb{VerbKind::ColdStart, nodeName(node)};
    }
    if (sentence.contains(u"then start it") && problem.remedy == Remedy::None)
        verbs << Verb{.kind = VerbKind::EnableService, .vmid = problem.guest};
    return verbs;
}

QList<ManualStep> ArticlePairs::stepsAskedBy(const QString &sentence, const Problem &problem)
{
    QList<ManualStep> steps;
    if (const QStringList events = eventsAskedBy(sentence, world()); !events.isEmpty())
        steps << ManualStep{.events = events.join(u"; ")};
    // Without a button, a node that has power but is off is started on site.
    if (sentence.startsWith(u"Check the power") && problem.remedy == Remedy::None
        && !problem.node.isEmpty()) {
        for (const QString &events :
             pressPowerButton(world(), world().node(nodeNumber(problem.node))))
            steps << ManualStep{.events = events};
    }
    for (const Verb &verb : verbsAskedBy(sentence, problem))
        steps << ManualStep{.plan = plan(verb)};
    if (problem.remedy == Remedy::RepairSplitBrain) {
        for (const ActionPlan &repair : repairPlans(problem))
            steps << ManualStep{.plan = completed(repair)};
    }
    return steps;
}

// A rebuilt node is promoted once it is UpToDate, and then joins the cluster.
QString ArticlePairs::nextStepOfManual() const
{
    for (const Lab::Node &node : world().nodes) {
        const auto isUpToDate = [&node](const Lab::Resource &resource) {
            return resource.side(node.id).disk == Lab::Disk::UpToDate;
        };
        if (!node.running() || node.installed.clustered || node.installed.wiped
            || !std::ranges::all_of(world().resources, isUpToDate))
            continue;
        QStringList events;
        for (const Lab::Resource &resource : world().resources)
            events << u"drbd-primary"_s + operandsOf(node, resource);
        return events.join(u"; ") + u"; add-node "_s + nodeName(node.id).text();
    }
    return {};
}
} // namespace Faults

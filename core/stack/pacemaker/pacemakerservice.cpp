// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerservice.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/pacemakersimulation.h"
#include "core/stack/pacemaker/pacemakerstack.h"

#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
Problem failedResourceProblem(const PacemakerResource &resource, const Placements &placements)
{
    const QString name = displayName(resource);
    const Placement left = placements.value(name);
    const bool stillServes = resource.role == PacemakerRole::Promoted ? !left.promoted.isEmpty()
                                                                      : !left.nodes.isEmpty();
    return {.kind = ProblemKind::ResourceFailed,
            .subject = name,
            .state = stillServes ? VerdictState::Warning : VerdictState::Bad,
            .title
            = problemTitle(ProblemKind::ResourceFailed, {name, resource.nodes.first().text()}),
            .consequence = resource.blocked
                ? Message::tr(
                    "Pacemaker will not recover the resource until its failures are cleaned up")
                : Message::tr("Pacemaker is recovering it"),
            .node = resource.nodes.first(),
            .guest = isGuest(resource) ? idFromGuestName(resource.id) : 0};
}

struct CloneNames {
    QSet<QString> running;
    QSet<QString> stopped;
};

CloneNames clonesOf(const PacemakerStatus &status)
{
    const Placements placements = placementsOf(status);
    CloneNames clones;
    QSet<QString> idleBundles;
    for (const PacemakerResource &resource : status.resources) {
        if (isFenceDevice(resource) || !resource.copied
            || resource.target == PacemakerRole::Stopped)
            continue;
        // The replicas of a bundle have separate names. One running replica is enough.
        if (!placements.value(displayName(resource)).nodes.isEmpty())
            clones.running << resource.top;
        else if (resource.topKind == PacemakerParent::Bundle)
            idleBundles << resource.top;
        else
            clones.stopped << displayName(resource);
    }
    clones.stopped += idleBundles - clones.running;
    return clones;
}

Problems stoppedCloneProblems(const PacemakerStatus &status)
{
    QStringList names = clonesOf(status).stopped.values();
    names.sort();
    Problems problems;
    for (const QString &name : std::as_const(names))
        problems << Problem{.kind = ProblemKind::ResourceStopped, .subject = name};
    return problems;
}

bool noResourceCanRun(const PacemakerStatus &status)
{
    const auto takesNothing
        = [](const PacemakerNode &node) { return node.remote || (node.standby && !node.pending); };
    return status.options.stopsAll
        || (!status.nodes.isEmpty() && std::ranges::all_of(status.nodes, takesNothing));
}
} // namespace

Problems resourceProblems(const PacemakerStatus &status, const EvidenceRef &evidence)
{
    const Placements placements = placementsOf(status);
    Problems problems;
    for (const PacemakerResource &resource : status.resources) {
        if (isFenceDevice(resource) || !resource.failed || resource.nodes.isEmpty()
            || firstWith(problems, &Problem::subject, displayName(resource)))
            continue;
        problems << failedResourceProblem(resource, placements);
    }
    problems << stoppedCloneProblems(status);
    if (noResourceCanRun(status))
        problems << Problem{
            .kind = ProblemKind::ClusterStopped,
            .consequence = status.options.stopsAll
                ? Message::tr("Pacemaker keeps every resource stopped (stop-all-resources=true)")
                : Message::tr("every node is in standby"),
            .nextStep = status.options.stopsAll
                ? Message::tr("Run “Start the whole cluster” if Binôme stopped it. Otherwise, set "
                              "stop-all-resources to false")
                : Message::tr("Run “Start the whole cluster”, or end the standby")};
    if (status.options.stopsAll)
        problems.last().statusEntry = StatusEntry{QStringLiteral("pacemaker.stopped")};
    for (Problem &problem : problems)
        problem.evidence = {evidence};
    return problems;
}

Verdict withCloneStatus(const Verdict &ofGuests, const PacemakerStatus &status,
                        const EvidenceRef &evidence)
{
    const qsizetype clones = guestResources(status).isEmpty() ? clonesOf(status).running.size() : 0;
    if (clones == 0)
        return ofGuests;
    return {.state = VerdictState::Ok,
            .headline
            = message(QT_TRANSLATE_N_NOOP("Core", "%n clone(s) running"), {}, int(clones)),
            .evidence = {evidence}};
}

QList<FailureCount> failureCountsOf(const PacemakerStatus &status, const EvidenceRef &evidence)
{
    QList<FailureCount> counts;
    for (const PacemakerFailCount &count : status.failCounts) {
        if (!isFenceDevice(resourcesNamed(count.resource, status).value(0)))
            counts << FailureCount{count.resource, count.node, count.count, evidence};
    }
    return counts;
}

Message fenceReasonOf(const NodeName &node, const PacemakerStatus &status)
{
    const PacemakerNode *member = firstWith(status.nodes, &PacemakerNode::name, node);
    const PacemakerFailure *failure
        = firstOf(status.failures, [&node](const PacemakerFailure &failedAction) {
              return failedAction.node == node && failedAction.task == u"stop";
          });
    if (!member || !member->unclean || !failure)
        return {};
    return Message::tr("The cluster decided to fence %1 because %2 failed to stop.",
                       {node.text(), failure->resource});
}

// With fencing enabled, Pacemaker reports any other lost node as unclean until it has been fenced.
bool isCleanlyOffline(const NodeName &node, const QDateTime &memberAt,
                      const PacemakerStatus &status)
{
    constexpr qint64 maxClockSkew = 600; // seconds
    const PacemakerNode *member = firstWith(status.nodes, &PacemakerNode::name, node);
    const auto mayBeOfThisLoss = [&](const FenceEvent &event) {
        return event.target == node
            && (!event.completed || event.completed->secsTo(memberAt) < maxClockSkew);
    };
    return status.options.fencing.value_or(false) && member && !member->online && !member->unclean
        && !member->pending && std::ranges::none_of(status.fencing, mayBeOfThisLoss);
}

bool isPacemakerNodeOutOfService(const NodeName &node, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        const PacemakerStatus *status = pacemakerStatusOn(machine.name, snapshot);
        if (const auto *entry
            = status ? firstWith(status->nodes, &PacemakerNode::name, node) : nullptr)
            return (entry->standby && !entry->pending) || entry->maintenance;
    }
    return false;
}

bool isPacemakerNodeInStandby(const NodeName &node, const ClusterSnapshot &snapshot)
{
    for (const NodeFact<PacemakerStatus> &report : reportsOfFact(snapshot, &Machine::pacemaker)) {
        const PacemakerNode *entry = firstWith(report.reported.nodes, &PacemakerNode::name, node);
        if (entry && entry->standby && !entry->maintenance)
            return true;
    }
    return false;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/unfinishedstop.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/jobs.h"
#include "core/model/health/problem.h"
#include "core/model/health/verdicts.h"

#include <algorithm>

namespace Core
{
namespace
{
int countGuestsAwaitingStart(const PveHaStatus &status)
{
    return int(std::ranges::count_if(status.resources, [&status](const PveHaResource &resource) {
        return resource.stopped && status.awaitingClusterStart.contains(resource.name);
    }));
}
} // namespace

std::optional<EvidenceRef> stoppedGuestsEvidence(const Machine &node)
{
    const PveHaStatus *status = freshFact(node, node.pveHa);
    if (!status || countGuestsAwaitingStart(*status) == 0)
        return std::nullopt;
    return node.pveHa.evidence;
}

Problems unfinishedStopProblems(const ClusterSnapshot &snapshot)
{
    for (const NodeFact<PveHaStatus> &node : reportsOfFact(snapshot, &Machine::pveHa)) {
        const int count = countGuestsAwaitingStart(node.reported);
        if (count == 0)
            continue;
        return {{.kind = ProblemKind::ClusterStopped,
                 .verdict = VerdictKind::Service,
                 .title = message(QT_TRANSLATE_N_NOOP("Core", "%n guest(s) awaiting cluster start"),
                                  {}, count),
                 .consequence
                 = Message::tr("a cluster stop has not finished. Run “Start the whole cluster” "
                               "to restore the service"),
                 .evidence = {node.evidence}}};
    }
    return {};
}

Problems leftoverStopProblems(const ClusterSnapshot &snapshot)
{
    const auto isStop = [](const Job &job) { return job.intent.kind == JobKind::ClusterStop; };
    if (!unfinishedStopProblems(snapshot).isEmpty()
        || std::ranges::any_of(jobsOf(snapshot), isStop))
        return {};
    for (const NodeFact<PveHaStatus> &node : reportsOfFact(snapshot, &Machine::pveHa)) {
        if (!node.reported.awaitingClusterStart.isEmpty())
            return {makeProblem(
                ProblemKind::StopUnfinished, QString::fromLatin1(stoppedGuestsFile),
                Message::tr(
                    "A cluster stop has not finished. “Start the whole cluster” starts the guests "
                    "listed in %1. Delete that file to keep their current state",
                    {QString::fromLatin1(stoppedGuestsFile)}),
                node.evidence)};
    }
    return {};
}
} // namespace Core

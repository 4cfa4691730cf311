// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/statusfindings.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/dataproblems.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/problemverdict.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/nextfailure.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QList<Finding> dataFindings(const Verdict &data, const ClusterSnapshot &snapshot)
{
    const QList<ReplicationView> replication = replicationOf(snapshot);
    QList<Finding> findings;
    if (replication.isEmpty())
        addFinding(findings, u"health.data"_s, data);
    for (const ReplicationView &resource : replication)
        addFinding(findings, u"health.data"_s, resourceVerdict(resource));
    for (const Problem &notice : repairNotices(snapshot)) {
        addFinding(findings, notice.code(), verdictOf(notice));
        findings.last().about = notice.node;
        findings.last().guest = notice.guest;
    }
    return findings;
}

Finding findingOfProblem(const Problem &problem, const StatusEntry &entry)
{
    return {.id = entry.id,
            .severity = entry.severity,
            .text = problem.summary.isEmpty() ? problem.consequence : problem.summary,
            .evidence = problem.evidence,
            .source = entry.source,
            .reason = problem.nextStep,
            .about = problem.node,
            .guest = problem.guest,
            .since = problem.since};
}
} // namespace

QList<Finding> statusFindingsOf(const Health &health, const ClusterSnapshot &snapshot)
{
    QList<Finding> all;
    addFinding(all, u"health.service"_s, health.service);
    all << dataFindings(health.data, snapshot);
    const QList<Verdict> weaknesses = weaknessesOf(snapshot);
    for (const Verdict &weakness : weaknesses)
        addFinding(all, u"health.nextFailure"_s, weakness);
    if (weaknesses.isEmpty()
        && !firstWith(health.problems, &Problem::kind, ProblemKind::FencePathBroken)
        && health.nextFailure.state != VerdictState::Unknown)
        addFinding(all, u"health.nextFailure"_s, health.nextFailure);
    for (const Problem &problem : health.problems) {
        if (problem.statusEntry)
            all << findingOfProblem(problem, *problem.statusEntry);
        else if (problem.kind == ProblemKind::QuorumForced && !kindOf(snapshot).hasFenceDomain())
            all << findingOfProblem(problem, {u"corosync.forced"_s});
    }
    all << poolFindings(snapshot);
    std::ranges::stable_sort(all, std::ranges::greater(), &Finding::severity);
    return all;
}

QList<Finding> statusFindingsOf(const ClusterSnapshot &snapshot)
{
    return statusFindingsOf(healthOf(snapshot), snapshot);
}
} // namespace Core

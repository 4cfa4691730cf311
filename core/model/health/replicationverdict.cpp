// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/replicationverdict.h"

#include "core/base/shortlist.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/problemverdict.h"
#include "core/model/health/verdicts.h"

#include <QSet>

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr qsizetype guestsInHeadline = 5;

EvidenceRef jobListEvidence(const ClusterSnapshot &snapshot)
{
    return reportsOfFact(snapshot, &Machine::guestStorage).front().evidence;
}
} // namespace

Problem replicaProblem(const ReplicationJob &job, const ClusterSnapshot &snapshot)
{
    using enum ProblemKind;
    constexpr std::array kinds{None,           ReplicaUnknown, ReplicaFirstRun, ReplicaDisabled,
                               ReplicaOverdue, ReplicaBehind,  ReplicaDiverged, ReplicaMissing,
                               ReplicaFailing, ReplicaOnlyCopy};
    static_assert(kinds.size() == enumWords<ReplicaState>.size());
    Problem problem{.kind = kinds.at(size_t(job.state)),
                    .subject = QString::number(job.guest),
                    .consequence = job.detail,
                    .guest = job.guest};
    addEvidence(problem.evidence, job.evidence + QList{jobListEvidence(snapshot)});
    return problem;
}

Verdict currentReplicasVerdict(const QList<ReplicationJob> &jobs, const ClusterSnapshot &snapshot)
{
    QSet<int> guests;
    QList<EvidenceRef> evidence;
    std::chrono::milliseconds oldest{0};
    for (const ReplicationJob &job : jobs) {
        guests << job.guest;
        addEvidence(evidence, job.evidence);
        oldest = std::max(oldest, job.age.value_or(0ms));
    }
    addEvidence(evidence, {jobListEvidence(snapshot)});
    QStringList others;
    for (const UnreplicatedGuest &other : unreplicatedGuestsOf(snapshot))
        others << QString::number(other.guest);
    Message reason = Message::tr("the oldest replica is %1 old", {oldest});
    if (!others.isEmpty())
        reason = Message::tr("the oldest replica is %1 old; local disks without a replica: %2",
                             {oldest, shortList(others, guestsInHeadline)});
    return {VerdictState::Ok,
            message(QT_TRANSLATE_N_NOOP("Core", "%n guest(s) replicated on schedule"), {},
                    int(guests.size())),
            reason, evidence};
}

Expected<void> checkReplicationIsCurrent(const ClusterSnapshot &snapshot)
{
    const QList<GuestReplication> jobs = replicationJobsOf(snapshot);
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &node = machineOf(snapshot, name);
        const bool isKnown = freshFact(node, node.guestStorage)
            && (jobs.isEmpty() || freshFact(node, node.zfsPools));
        if (!isKnown && node.providers.contains(u"proxmoxve"))
            return failure(
                ErrorKind::Unreachable,
                Message::tr("%1 has not reported its replication jobs and pools", {name.text()}));
    }
    Problems problems;
    for (const GuestReplication &job : jobs) {
        const ReplicationJob graded = assessReplicationJob(job, snapshot);
        if (graded.state != ReplicaState::Current && graded.state != ReplicaState::Disabled)
            problems << replicaProblem(graded, snapshot);
    }
    // A pool that accepts no writes is the likely reason why the jobs fail, so it comes first.
    for (const PoolStatus &pool : poolsOf(snapshot)) {
        if (pool.holdsReplicas && !pool.faults.isEmpty())
            problems.insert(pool.state >= PoolState::NotImported ? 0 : problems.size(),
                            poolProblem(pool, pool.faults.first()));
    }
    const Verdict verdict = dataVerdict(problems, {.state = VerdictState::Ok});
    if (verdict.state == VerdictState::Ok)
        return {};
    return failure(
        verdict.state == VerdictState::Unknown ? ErrorKind::Unreachable : ErrorKind::Stale,
        Message::tr("%1: %2", {MessageList{verdict.headline}, MessageList{verdict.reason}}));
}
} // namespace Core

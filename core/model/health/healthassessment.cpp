// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/healthassessment.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/checkproblems.h"
#include "core/model/health/clusterproblems.h"
#include "core/model/health/copyadvice.h"
#include "core/model/health/dataproblems.h"
#include "core/model/health/diskproblems.h"
#include "core/model/health/failoverproblems.h"
#include "core/model/health/fitproblems.h"
#include "core/model/health/forcedquorum.h"
#include "core/model/health/guestproblems.h"
#include "core/model/health/jobproblems.h"
#include "core/model/health/lostguests.h"
#include "core/model/health/nodedifferences.h"
#include "core/model/health/nodeproblems.h"
#include "core/model/health/problemfixes.h"
#include "core/model/health/problemlinks.h"
#include "core/model/health/problemverdict.h"
#include "core/model/health/raised.h"
#include "core/model/health/readerproblems.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/replicaadvice.h"
#include "core/model/health/resourcedependencies.h"
#include "core/model/health/roleadvice.h"
#include "core/model/health/savedwrites.h"
#include "core/model/health/storageproblems.h"
#include "core/model/health/uncheckedproblems.h"
#include "core/model/health/unconfirmedproblems.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/designrisks.h"
#include "core/model/prediction/nextfailure.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
HealthAssessment::HealthAssessment(const ClusterSnapshot &snapshot)
    : m_guests(guestsOf(snapshot)), m_replication(replicationOf(snapshot)),
      m_apart(disconnectedResources(snapshot)),
      m_failures(predictSingleFailures(snapshot, m_replication, m_guests)),
      m_risks(designRisksOf(m_failures, snapshot, m_replication, m_guests))
{
    m_guestProblems = guestProblems(m_guests, snapshot);
    m_fitProblems = guestFitProblems(m_guests, snapshot);
    if (std::ranges::any_of(m_fitProblems, isOpenSettingProblem))
        m_failuresIfAccepted = predictSingleFailures(withSettingsAccepted(snapshot, m_fitProblems),
                                                     m_replication, m_guests);
    m_fitProblems << uncheckedProblems(m_guests, snapshot); // they change no prediction
    findOtherProblems(snapshot);
}

void HealthAssessment::advance(const ClusterSnapshot &before, const ClusterSnapshot &after)
{
    const QList<ReplicationView> replication = replicationOf(after);
    if (!equalIgnoringProgress(before, after)
        || !std::ranges::equal(m_replication, replication, {}, &ReplicationView::copies,
                               &ReplicationView::copies)) {
        *this = HealthAssessment(after);
        return;
    }
    m_replication = replication;
    m_apart = disconnectedResources(after);
    for (qsizetype i = 0; i < m_guests.size(); ++i) {
        if (const GuestView &guest = m_guests.at(i); guest.moved)
            m_guests.replace(i, guestWithId(guest.id, after).value_or(guest));
    }
    findOtherProblems(after);
}

void HealthAssessment::findOtherProblems(const ClusterSnapshot &snapshot)
{
    const ClusterKind &kind = kindOf(snapshot);
    const DataHealth data = dataHealthOf(snapshot, m_replication, m_apart);
    m_goodService = kind.okServiceVerdict(okServiceVerdict(m_guests, snapshot), snapshot);
    m_goodData = data.good;
    m_otherProblems = kind.problems(snapshot) + m_fitProblems
        + blockedStorageProblems(m_guests, m_replication, snapshot) + data.problems
        + repairNotices(snapshot) + clusterProblems(snapshot) + maintenanceProblems(snapshot)
        + designRiskProblems(m_risks) + checkProblems(snapshot) + nodeStorageProblems(snapshot)
        + savedWritesProblems(snapshot) + unbootableDiskProblems(snapshot)
        + nodeDifferenceProblems(snapshot);
}

Health HealthAssessment::health(const ClusterSnapshot &snapshot, const HealthContext &context) const
{
    // Unchecked settings have their own problems, and must not hide another missing fact.
    const QList<Prediction> &failures
        = m_failuresIfAccepted.isEmpty() ? m_failures : m_failuresIfAccepted;
    const Verdict predicted = failoverVerdict(failures, context.age, openRiskCount(m_risks));
    Problems problems = m_guestProblems + lostQuorumProblems(snapshot, context.now)
        + failoverProblems(failures, predicted, m_guests)
        + nodeProblems(snapshot, m_guests, context.now) + m_otherProblems + context.remembered;
    keepUnconfirmedProblems(problems, context, snapshot);
    addUnreadableProblems(problems, snapshot);
    addNetworkLosses(problems, m_guests, snapshot);
    kindOf(snapshot).addCauses(problems, m_guests, snapshot);
    countGuestsOfLostNodes(problems, m_guests, snapshot);
    addResourceDependencies(problems, m_guests, snapshot);
    addDefaultFixes(problems);
    offerVotesAfterForcedQuorum(problems, snapshot);
    adviseFailoverFromLostPools(problems, m_failures);
    offerPromotions(problems, m_replication, snapshot);
    guardAdviceOnReplicas(problems, m_guests, snapshot);
    if (std::ranges::count(m_replication, VerdictState::Ok, &ReplicationView::state)
        < m_replication.size())
        guardAdvice(problems, m_guests, snapshot);
    applyJobs(problems, snapshot);
    Health health{.service = serviceVerdict(problems, m_goodService, snapshot),
                  .data = dataVerdict(problems, m_goodData),
                  .nextFailure = nextFailureVerdict(problems, predicted),
                  .failures = m_failures,
                  .designRisks = m_risks};
    linkProblems(problems);
    applyAcceptances(problems, context.acceptances, context.now);
    std::ranges::stable_sort(problems, std::ranges::greater(), [](const Problem &problem) {
        return std::pair(rank(problem.state), problem.explainedBy.isEmpty());
    });
    health.problems = problems;
    // The remembered ones were raised where they were made.
    problems.removeIf([&context](const Problem &problem) {
        return firstWith(context.remembered, &Problem::kind, problem.kind) != nullptr;
    });
    raiseProblems(problems);
    return health;
}
} // namespace Core

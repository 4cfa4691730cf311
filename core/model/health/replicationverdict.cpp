// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/replicationverdict.h"

#include "core/base/shortlist.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/verdicts.h"

#include <QSet>

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr qsizetype guestsInHeadline = 5;

Verdict currentReplicasVerdict(const QList<ReplicationJob> &jobs, const ClusterSnapshot &snapshot)
{
    QSet<int> guests;
    std::chrono::milliseconds oldest{0};
    for (const ReplicationJob &job : jobs) {
        guests << job.guest;
        oldest = std::max(oldest, job.age.value_or(0ms));
    }
    QStringList others;
    for (const UnreplicatedGuest &other : unreplicatedGuestsOf(snapshot))
        others << QString::number(other.guest);
    return {VerdictState::Ok,
            message(QT_TRANSLATE_N_NOOP("Core", "%n guest(s) replicated on schedule"), {},
                    int(guests.size())),
            others.isEmpty()
                ? Message::tr("the oldest replica is %1 old", {oldest})
                : Message::tr("the oldest replica is %1 old; local disks without a replica: %2",
                              {oldest, shortList(others, guestsInHeadline)}),
            {}};
}

const char *replicaHeadline(ReplicaState state)
{
    switch (state) {
    case ReplicaState::FirstRun:
        return QT_TRANSLATE_NOOP("Core", "No replica yet: %1");
    case ReplicaState::Disabled:
        return QT_TRANSLATE_NOOP("Core", "Replication disabled: %1");
    case ReplicaState::Overdue:
        return QT_TRANSLATE_NOOP("Core", "Replication overdue: %1");
    case ReplicaState::Failing:
        return QT_TRANSLATE_NOOP("Core", "Replication failed: %1");
    case ReplicaState::Behind:
        return QT_TRANSLATE_NOOP("Core", "Replica behind: %1");
    case ReplicaState::Diverged:
        return QT_TRANSLATE_NOOP("Core", "Replica diverged: %1");
    case ReplicaState::Missing:
        return QT_TRANSLATE_NOOP("Core", "Replica missing: %1");
    case ReplicaState::OnlyCopy:
        return QT_TRANSLATE_NOOP("Core", "Only the replica is left: %1");
    case ReplicaState::Current:
    case ReplicaState::Unknown:
        break;
    }
    return QT_TRANSLATE_NOOP("Core", "Replication unknown: %1");
}

VerdictState severityOfReplica(ReplicaState state)
{
    if (state == ReplicaState::OnlyCopy)
        return VerdictState::Bad;
    return state == ReplicaState::Unknown ? VerdictState::Unknown : VerdictState::Warning;
}

// The headline names the guests in the worst state; the reason also covers the less severe states.
Verdict outdatedReplicasVerdict(QList<ReplicationJob> jobs)
{
    constexpr qsizetype maxJobDetails = 3;
    jobs.removeIf([](const ReplicationJob &job) { return job.state == ReplicaState::Current; });
    std::ranges::stable_sort(jobs, std::ranges::greater(), &ReplicationJob::state);
    const ReplicaState worst = jobs.first().state;
    QStringList guests;
    MessageList details;
    for (const ReplicationJob &job : std::as_const(jobs)) {
        const QString guest = QString::number(job.guest);
        if (job.state == worst)
            guests << guest;
        const Message detail = job.state == ReplicaState::Unknown
            ? Message::tr("unknown: %1", {MessageList{job.detail}})
            : job.detail;
        if (details.size() < maxJobDetails)
            details << Message::tr("%1: %2", {guest, MessageList{detail}});
    }
    guests.removeDuplicates();
    Message reason = details.takeFirst();
    for (const Message &detail : std::as_const(details))
        reason = Message::tr("%1; %2", {MessageList{reason}, MessageList{detail}});
    return {severityOfReplica(worst),
            message(replicaHeadline(worst), {shortList(guests, guestsInHeadline)}),
            reason,
            {}};
}
} // namespace

std::optional<Verdict> replicationJobsVerdict(const QList<ReplicationJob> &jobs,
                                              const ClusterSnapshot &snapshot)
{
    if (jobs.isEmpty())
        return std::nullopt;
    const bool allCurrent = std::ranges::all_of(
        jobs, [](const ReplicationJob &job) { return job.state == ReplicaState::Current; });
    Verdict verdict
        = allCurrent ? currentReplicasVerdict(jobs, snapshot) : outdatedReplicasVerdict(jobs);
    for (const ReplicationJob &job : jobs)
        addEvidence(verdict.evidence, job.evidence);
    addEvidence(verdict.evidence,
                {reportsOfFact(snapshot, &Machine::guestStorage).front().evidence});
    return verdict;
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
    QList<ReplicationJob> behind;
    for (const GuestReplication &job : jobs) {
        const ReplicationJob graded = assessReplicationJob(job, snapshot);
        if (graded.state != ReplicaState::Current && graded.state != ReplicaState::Disabled)
            behind << graded;
    }
    const Verdict verdict = withPoolHealth(behind.isEmpty() ? Verdict{.state = VerdictState::Ok}
                                                            : outdatedReplicasVerdict(behind),
                                           snapshot);
    if (verdict.state == VerdictState::Ok)
        return {};
    return failure(
        verdict.state == VerdictState::Unknown ? ErrorKind::Unreachable : ErrorKind::Stale,
        Message::tr("%1: %2", {MessageList{verdict.headline}, MessageList{verdict.reason}}));
}
} // namespace Core

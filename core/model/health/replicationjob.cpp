// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/replicationjob.h"

#include "core/base/shortlist.h"
#include "core/model/facts/calendarevent.h"
#include "core/model/facts/firstof.h"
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
// The maximum age of a replica that is on schedule: its interval, plus a bounded second interval
// for a late start, plus the duration of the runs. Returns nullopt if the schedule cannot be
// evaluated.
std::optional<std::chrono::seconds> allowedAge(const QString &schedule,
                                               const PveReplicationRun &copy)
{
    using std::chrono::seconds;
    const std::optional<CalendarEvent> event = CalendarEvent::parse(schedule);
    if (!event || !copy.last)
        return std::nullopt;
    const QDateTime last = copy.last->toOffsetFromUtc(copy.readAt.offsetFromUtc());
    const QDateTime before = event->lastRunUntil(last);
    const QDateTime due = event->nextRunAfter(last);
    if (!due.isValid())
        return std::nullopt;
    seconds interval((before.isValid() ? before : last).secsTo(due));
    // After the clocks go back, the last run before a long pause appears to be an hour early.
    const seconds pause(last.secsTo(event->nextRunAfter(last.addSecs(3600))));
    if (pause > 3h && interval <= 1h)
        interval = pause;
    return interval + std::clamp<seconds>(interval, 15min, 2h) + 2 * copy.duration;
}

void assessReplicaAge(ReplicationJob &graded, const GuestReplication &job,
                      const PveReplicationRun &copy)
{
    const std::optional<std::chrono::seconds> allowed = allowedAge(job.schedule, copy);
    if (!graded.age)
        return;
    if (!allowed) {
        graded.detail
            = Message::tr("the replication schedule “%1” cannot be evaluated", {job.schedule});
    } else if (*graded.age > *allowed) {
        graded.state = ReplicaState::Overdue;
        graded.detail
            = Message::tr("the replica is %1 old (schedule: %2)", {*graded.age, job.schedule});
    } else {
        graded.state = ReplicaState::Current;
        graded.detail = {};
    }
}

Message failureDetail(const ReplicationJob &graded, const PveReplicationRun &copy)
{
    const QString error = copy.reason();
    const Message failed = error.isEmpty() ? Message::tr("replication failed")
                                           : Message::tr("replication failed: %1", {error});
    if (!graded.age)
        return failed;
    return Message::tr("the replica is %1 old; %2", {*graded.age, MessageList{failed}});
}

void assessJobState(ReplicationJob &graded, const GuestReplication &job,
                    const PveReplicationRun &copy)
{
    graded.hasReplica = copy.last.has_value();
    if (copy.last && copy.readAt.isValid()) {
        const std::chrono::seconds age(std::max<qint64>(copy.last->secsTo(copy.readAt), 0));
        graded.age = age < 2min ? age : std::chrono::floor<std::chrono::minutes>(age);
    }
    if (copy.failures > 0) {
        graded.state = ReplicaState::Failing;
        graded.detail = failureDetail(graded, copy);
    } else if (!copy.last) {
        graded.state = ReplicaState::FirstRun;
        graded.detail = copy.running ? Message::tr("the first replication is still running")
                                     : Message::tr("the first replication has not completed");
    } else {
        assessReplicaAge(graded, job, copy);
    }
}

const PveReplicationRun *findJobRunTo(const NodeName &target, int guest,
                                      const PveReplicationRuns &runs)
{
    return firstOf(runs, [&](const PveReplicationRun &run) {
        return run.guest == guest && run.target == target;
    });
}

Storage storageOfDisk(const GuestDisk &disk, const GuestStorage &files)
{
    const Storage *storage = firstWith(files.storages, &Storage::id, disk.storage);
    return storage ? *storage : Storage();
}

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
    case ReplicaState::Current:
    case ReplicaState::Unknown:
        break;
    }
    return QT_TRANSLATE_NOOP("Core", "Replication unknown: %1");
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
    return {worst == ReplicaState::Unknown ? VerdictState::Unknown : VerdictState::Warning,
            message(replicaHeadline(worst), {shortList(guests, guestsInHeadline)}),
            reason,
            {}};
}
} // namespace

QList<GuestReplication> replicationJobsOf(const ClusterSnapshot &snapshot)
{
    const std::vector<NodeFact<GuestStorage>> nodes
        = reportsOfFact(snapshot, &Machine::guestStorage);
    if (nodes.empty())
        return {};
    const GuestStorage &files = nodes.front().reported;
    QList<GuestReplication> jobs = files.copies;
    jobs.removeIf(
        [&files](const GuestReplication &job) { return !files.settings.contains(job.guest); });
    return jobs;
}

const GuestReplication *replicationJobTo(int guest, const NodeName &target,
                                         const GuestStorage &files)
{
    return firstOf(files.copies, [&](const GuestReplication &job) {
        return job.guest == guest && job.target == target;
    });
}

ReplicationJob assessReplicationJob(const GuestReplication &job, const ClusterSnapshot &snapshot)
{
    ReplicationJob graded{.guest = job.guest,
                          .detail = Message::tr("the time of the last replication to %1 is unknown",
                                                {job.target.text()})};
    for (const NodeFact<PveReplicationRuns> &node :
         reportsOfFact(snapshot, &Machine::pveReplicationRuns)) {
        const PveReplicationRun *copy = findJobRunTo(job.target, job.guest, node.reported);
        if (!copy)
            continue;
        graded.evidence << node.evidence;
        assessJobState(graded, job, *copy);
        break;
    }
    if (job.disabled) {
        graded.state = ReplicaState::Disabled;
        graded.detail = graded.age
            ? Message::tr("the replica is %1 old, and its job is disabled", {*graded.age})
            : Message::tr("its replication job is disabled");
    }
    return graded;
}

const PveReplicationRun *lastRunOf(const GuestReplication &job, const ClusterSnapshot &snapshot)
{
    for (const NodeFact<PveReplicationRuns> &node :
         reportsOfFact(snapshot, &Machine::pveReplicationRuns)) {
        if (const PveReplicationRun *run = findJobRunTo(job.target, job.guest, node.reported))
            return run;
    }
    return nullptr;
}

// The source may have finished a run after its last report, so the later time is used.
std::optional<QDateTime> replicaTimeOn(const NodeName &node, int guest, const NodeName &source,
                                       const ClusterSnapshot &snapshot)
{
    std::optional<QDateTime> time;
    if (const std::optional<PveReplicationRuns> &runs
        = machineOf(snapshot, source).pveReplicationRuns.value) {
        if (const PveReplicationRun *run = findJobRunTo(node, guest, *runs))
            time = run->last;
    }
    if (const ZfsReplicas *replicas = freshFact(snapshot, node, &Machine::zfsReplicas)) {
        if (const ZfsReplica *replica = firstWith(*replicas, &ZfsReplica::guest, guest))
            time = std::max(time, std::optional(replica->takenAt));
    }
    return time;
}

std::optional<EvidenceRef> evidenceOfReceivedReplica(const Machine &owner,
                                                     const ZfsReplica &replica)
{
    const VmPlacements *placements = freshFact(owner, owner.placements);
    const PveReplicationRuns *runs = freshFact(owner, owner.pveReplicationRuns);
    if (!placements || !runs)
        return std::nullopt;
    const VmPlacement *placement = firstWith(*placements, &VmPlacement::id, replica.guest);
    const auto madeIt = [&replica](const PveReplicationRun &run) {
        return run.guest == replica.guest && (run.last || run.lastTry == replica.takenAt);
    };
    if (!placement || placement->node != owner.name || firstOf(*runs, madeIt))
        return std::nullopt;
    return owner.pveReplicationRuns.evidence;
}

SentReplicas replicasSentBy(const Machine &source)
{
    const PveReplicationRuns *runs = freshFact(source, source.pveReplicationRuns);
    const GuestStorage *files = freshFact(source, source.guestStorage);
    if (!runs || !files)
        return {};
    SentReplicas sent{.evidence = source.pveReplicationRuns.evidence};
    for (const PveReplicationRun &run : *runs) {
        sent.nodeTime = run.readAt;
        if (const GuestReplication *job = replicationJobTo(run.guest, run.target, *files);
            job && run.last)
            sent.all << SentReplicas::Replica{*job, *run.last};
    }
    return sent;
}

LocalDisks localDisksOf(int guest, const NodeName &target, const ClusterSnapshot &snapshot)
{
    const std::vector<NodeFact<GuestStorage>> nodes
        = reportsOfFact(snapshot, &Machine::guestStorage);
    if (nodes.empty())
        return {};
    const GuestStorage &files = nodes.front().reported;
    const GuestReplication *job = replicationJobTo(guest, target, files);
    const bool hasReplica
        = job && !job->disabled && assessReplicationJob(*job, snapshot).hasReplica;
    LocalDisks disks;
    for (const GuestDisk &disk : files.disks) {
        if (disk.guest != guest)
            continue;
        const Storage storage = storageOfDisk(disk, files);
        if (!isLocal(disk, storage))
            continue;
        if (hasReplica && isReplicable(disk, storage))
            disks.replicated << disk;
        else
            disks.unreplicated << disk;
    }
    return disks;
}

QList<UnreplicatedGuest> unreplicatedGuestsOf(const ClusterSnapshot &snapshot)
{
    const std::vector<NodeFact<GuestStorage>> nodes
        = reportsOfFact(snapshot, &Machine::guestStorage);
    if (nodes.empty())
        return {};
    const GuestStorage &files = nodes.front().reported;
    QMap<int, UnreplicatedGuest> guests;
    for (const GuestDisk &disk : files.disks) {
        const Storage storage = storageOfDisk(disk, files);
        const bool hasJob = firstWith(files.copies, &GuestReplication::guest, disk.guest);
        const bool replicable = isReplicable(disk, storage);
        if ((hasJob && replicable) || !isLocal(disk, storage) || disk.volume.startsWith(u"iso/")
            || files.settings.value(disk.guest).isTemplate)
            continue;
        UnreplicatedGuest &guest = guests[disk.guest];
        guest.guest = disk.guest;
        guest.disks << disk;
        guest.hasJob = hasJob;
        guest.needsOnlyJob = guest.needsOnlyJob && replicable;
    }
    return guests.values();
}

Message unreplicatedReason(const UnreplicatedGuest &guest)
{
    if (guest.hasJob)
        return Message::tr("Skipped by its job: not on ZFS, or replicate=0");
    return guest.needsOnlyJob ? Message::tr("No replication job")
                              : Message::tr("No job, and a disk is not on ZFS or has replicate=0");
}

QStringList volumeNamesOf(const UnreplicatedGuest &guest)
{
    QStringList names;
    for (const GuestDisk &disk : guest.disks)
        names << (disk.storage.isEmpty() ? disk.volume : disk.storage + u':' + disk.volume);
    return names;
}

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

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/replicationjob.h"

#include "core/model/facts/calendarevent.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guestindex.h"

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
    const std::optional<QDateTime> time = replicaTimeOf(graded, copy.last);
    graded.hasReplica = time.has_value();
    if (time && copy.readAt.isValid()) {
        const std::chrono::seconds age(std::max<qint64>(time->secsTo(copy.readAt), 0));
        graded.age = age < 2min ? age : std::chrono::floor<std::chrono::minutes>(age);
    }
    if (copy.failures > 0) {
        graded.state = ReplicaState::Failing;
        graded.detail = failureDetail(graded, copy);
        const std::optional<std::chrono::seconds> allowed = allowedAge(job.schedule, copy);
        graded.isRetriedInTime = !job.disabled && allowed && graded.age && *graded.age <= *allowed
            && std::ranges::all_of(graded.volumes, [](const VolumeReplica &volume) {
                   return volume.state == VolumeState::Current;
               });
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

ReplicaState jobStateForVolume(VolumeState state)
{
    switch (state) {
    case VolumeState::Current:
        return ReplicaState::Current;
    case VolumeState::Behind:
        return ReplicaState::Behind;
    case VolumeState::Diverged:
        return ReplicaState::Diverged;
    case VolumeState::Missing:
        return ReplicaState::Missing;
    case VolumeState::OnlyCopy:
        return ReplicaState::OnlyCopy;
    case VolumeState::Unknown:
        break;
    }
    return ReplicaState::Unknown;
}

// A job that fails or is disabled keeps that state, which is the cause of its volumes' faults.
void addWorstVolume(ReplicationJob &graded, const ClusterSnapshot &snapshot)
{
    const VolumeReplica worst
        = *std::ranges::max_element(graded.volumes, {}, &VolumeReplica::state);
    const Machine &target = machineOf(snapshot, worst.target);
    graded.evidence << target.zfsVolumes.evidence;
    if (worst.state == VolumeState::OnlyCopy) { // the cause of any failure of the job
        graded.state = ReplicaState::OnlyCopy;
        graded.detail = worst.detail;
        return;
    }
    if (worst.detail.isEmpty() || graded.state == ReplicaState::FirstRun)
        return;
    // An unreachable node has its own problem.
    if (worst.state == VolumeState::Unknown
        && (graded.state != ReplicaState::Current || !isMachineReachable(target)))
        return;
    if (graded.state == ReplicaState::Failing || graded.state == ReplicaState::Disabled) {
        graded.detail
            = Message::tr("%1; %2", {MessageList{worst.detail}, MessageList{graded.detail}});
        return;
    }
    const ZfsVolumes *source
        = freshFact(snapshot, replicationSourceOf(graded.guest, snapshot), &Machine::zfsVolumes);
    const bool isNewJob = worst.state == VolumeState::Missing && source
        && source->roles.value(graded.guest) == VolumeRole::Unsynced;
    graded.state = isNewJob ? ReplicaState::FirstRun : jobStateForVolume(worst.state);
    graded.detail = worst.detail;
}

void markNeglectedVolumes(ReplicationJob &graded)
{
    using enum ReplicaState;
    if (graded.state != Disabled && graded.state != Overdue && graded.state != Failing)
        return;
    for (VolumeReplica &volume : graded.volumes) {
        if (volume.state == VolumeState::Current && volume.writtenSince != Bytes())
            volume.state = VolumeState::Behind;
    }
}
} // namespace

bool ReplicationJob::hasVolume(VolumeState wanted) const
{
    return firstWith(volumes, &VolumeReplica::state, wanted);
}

std::optional<QDateTime> replicaTimeOf(const ReplicationJob &job, std::optional<QDateTime> lastRun)
{
    if (!lastRun || job.hasVolume(VolumeState::Missing))
        return std::nullopt;
    for (const VolumeReplica &volume : job.volumes)
        lastRun = std::min(*lastRun, volume.takenAt.value_or(*lastRun));
    return lastRun;
}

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
                                                {job.target.text()}),
                          .volumes = volumeReplicasOf(job, snapshot)};
    for (const NodeFact<PveReplicationRuns> &node :
         reportsOfFact(snapshot, &Machine::pveReplicationRuns)) {
        const PveReplicationRun *copy = findJobRunTo(job.target, job.guest, node.reported);
        if (!copy)
            continue;
        graded.evidence << node.evidence;
        assessJobState(graded, job, *copy);
        break;
    }
    if (graded.evidence.isEmpty()) {
        const NodeName source = replicationSourceOf(job.guest, snapshot);
        const std::optional<QDateTime> time
            = replicaTimeOn(job.target, job.guest, source, snapshot);
        if (time && !source.isEmpty() && !isMachineReachable(machineOf(snapshot, source)))
            graded.detail = Message::tr("%1 is unreachable, and the replica on %2 is from %3",
                                        {source.text(), job.target.text(), *time});
    }
    if (job.disabled) {
        graded.state = ReplicaState::Disabled;
        graded.detail = graded.age
            ? Message::tr("the replica is %1 old, and its job is disabled", {*graded.age})
            : Message::tr("its replication job is disabled");
    }
    if (!graded.volumes.isEmpty())
        addWorstVolume(graded, snapshot);
    markNeglectedVolumes(graded);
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

// A run may have ended after the report of either node, so the later time is used.
std::optional<QDateTime> replicaTimeOn(const NodeName &node, int guest, const NodeName &source,
                                       const ClusterSnapshot &snapshot)
{
    std::optional<QDateTime> time;
    if (const std::optional<PveReplicationRuns> &runs
        = machineOf(snapshot, source).pveReplicationRuns.value) {
        const PveReplicationRun *run = findJobRunTo(node, guest, *runs);
        const ZfsVolumes *listing = freshFact(snapshot, node, &Machine::zfsVolumes);
        const bool isComplete = listing && listing->unavailableStorages.isEmpty();
        if (run
            && !(
                isComplete
                && hasListedSinceRun(machineOf(snapshot, node), *run, machineOf(snapshot, source))))
            time = run->last;
    }
    if (const ZfsReplicas *replicas = freshFact(snapshot, node, &Machine::zfsReplicas)) {
        if (const ZfsReplica *replica = firstWith(*replicas, &ZfsReplica::guest, guest))
            time = std::max(time, std::optional(replica->takenAt));
    }
    return time;
}

bool runsOnReceivedReplica(const Machine &owner, const ZfsReplica &replica)
{
    const VmPlacements *placements = freshFact(owner, owner.placements);
    const PveReplicationRuns *runs = freshFact(owner, owner.pveReplicationRuns);
    const std::optional<ZfsVolumes> &listing = owner.zfsVolumes.value;
    if (!placements || !runs
        || (listing && listing->roles.value(replica.guest) != VolumeRole::Unsynced))
        return false;
    const VmPlacement *placement = firstWith(*placements, &VmPlacement::id, replica.guest);
    const auto madeIt = [&replica](const PveReplicationRun &run) {
        return run.guest == replica.guest && (run.last || run.lastTry == replica.takenAt);
    };
    return placement && placement->node == owner.name && !firstOf(*runs, madeIt);
}

bool reportsJobRuns(const Machine &source)
{
    return freshFact(source, source.pveReplicationRuns);
}

PveReplicationRun lastKnownRunOf(int guest, const Machine &source, const NodeName &target)
{
    const PveReplicationRuns runs = source.pveReplicationRuns.value.value_or(PveReplicationRuns());
    const PveReplicationRun *run = findJobRunTo(target, guest, runs);
    return run ? *run : PveReplicationRun();
}

SentReplicas replicasSentBy(const Machine &source)
{
    const PveReplicationRuns *runs = freshFact(source, source.pveReplicationRuns);
    const GuestStorage *files = freshFact(source, source.guestStorage);
    if (!runs || !files)
        return {};
    SentReplicas sent{.evidence = source.pveReplicationRuns.evidence};
    const GuestIndex<GuestReplication> jobs(files->copies, &GuestReplication::guest);
    for (const PveReplicationRun &run : *runs) {
        sent.nodeTime = run.readAt;
        const GuestReplication *job = jobs.find(run.guest);
        if (job && job->target != run.target) // it may have a job for each target
            job = replicationJobTo(run.guest, run.target, *files);
        if (job && run.last)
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
    const ReplicationJob graded
        = job && !job->disabled ? assessReplicationJob(*job, snapshot) : ReplicationJob();
    LocalDisks disks;
    for (const GuestDisk &disk : files.disks) {
        if (disk.guest != guest)
            continue;
        const Storage storage = storageOfDisk(disk, files);
        if (!isLocal(disk, storage))
            continue;
        const QString name = disk.storage + u':' + disk.volume;
        const VolumeReplica *volume = firstWith(graded.volumes, &VolumeReplica::volume, name);
        const bool hasReplica = graded.hasReplica || (volume && volume->takenAt);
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
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/replicateplan.h"

#include "core/action/steps/guestplan.h"
#include "core/action/steps/plandraft.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/poolhealth.h"
#include "core/model/health/replicaadvice.h"
#include "core/model/health/replicationstatus.h"
#include "core/stack/pve/jobsteps.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/replicationrun.h"

#include <QSet>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
QSet<QString> replicatedPoolsOf(int guest, const GuestStorage &files)
{
    QSet<QString> pools;
    for (const GuestDisk &disk : files.disks) {
        const Storage *storage = firstWith(files.storages, &Storage::id, disk.storage);
        if (disk.guest == guest && storage && isReplicable(disk, *storage))
            pools << poolOf(*storage);
    }
    return pools;
}

void checkJobState(PlanDraft &draft, const GuestReplication &job, const NodeName &source)
{
    if (job.disabled) {
        draft.warn("replicate.disabled",
                   Message::tr("The job is paused, and will run on its schedule again"));
        // A script that replicates every guest must not undo an administrator's pause.
        draft.plan.needs = UserRole::Administrator;
        if (draft.plan.confirmation.kind != ConfirmationKind::TypeName)
            draft.requireTypedName(QString::number(job.guest));
        draft.add(resumeJobsStep(source, {job.id}));
    }
    const PveReplicationRuns *runs
        = freshFact(draft.snapshot, source, &Machine::pveReplicationRuns);
    if (!runs)
        return draft.block(
            "replicate.unknown",
            Message::tr("%1 has not reported the state of the job", {source.text()}));
    const PveReplicationRun *run = firstOf(*runs, [&job](const PveReplicationRun &copy) {
        return copy.guest == job.guest && copy.target == job.target;
    });
    if (run && run->failures > 0)
        draft.warn("replicate.failing",
                   Message::tr("The last replication failed: %1", {run->reason()}));
    // The same note covers both cases, so that the plan does not change if a run ends in the
    // meantime.
    const Message start = run && run->running
        ? Message::tr("A replication is in progress. The new one starts after it has finished.")
        : Message::tr("The scheduler starts the job within a minute, after any other due jobs.");
    draft.note("replicate.start", message("%1", {MessageList{start}}));
}

Expected<void> checkVolumesArrived(const GuestReplication &job, const ClusterSnapshot &snapshot)
{
    for (const VolumeReplica &volume : volumeReplicasOf(job, snapshot)) {
        if (!volume.detail.isEmpty())
            return volume.state == VolumeState::Unknown ? undeterminedError(volume.detail)
                                                        : conditionNotMetError(volume.detail);
    }
    return {};
}

Step replicateStep(const GuestReplication &job, const NodeName &source)
{
    const auto run = std::make_shared<ReplicationRun>(job.guest, job.id, QList{source, job.target});
    const Condition seesNewerReplica = [run, job](const ClusterSnapshot &now) -> Expected<void> {
        for (const NodeFact<PveReplicationRuns> &node :
             reportsOfFact(now, &Machine::pveReplicationRuns)) {
            if (firstOf(node.reported, [&](const PveReplicationRun &copy) {
                    return copy.guest == job.guest && run->hasSucceeded(copy);
                }))
                return checkVolumesArrived(job, now);
        }
        return conditionNotMetError(Message::tr("The replication has not finished yet."));
    };
    return {{.title = Message::tr("Run the replication job %1", {job.id}),
             .copies = CopyEffects::replicates({job.guest}),
             .preview = previewOf(run->command()),
             .timeout = 12h,
             .leftOnCancel = Message::tr("A replication that was already requested still runs")},
            [run](Shell &shell) { return run->execute(shell); },
            [seesNewerReplica](Shell &shell) {
                return awaitConditionWithin(shell, seesNewerReplica, 60s);
            }};
}
} // namespace

// The texts contain no figures, because a plan that changes must be confirmed again.
void checkJobPools(PlanDraft &draft, int guest, const GuestStorage &files)
{
    const QSet<QString> pools = replicatedPoolsOf(guest, files);
    for (const PoolStatus &status : poolsOf(draft.snapshot)) {
        if (status.state == PoolState::Healthy || !pools.contains(status.pool.name)
            || !draft.plan.touches.contains(status.node))
            continue;
        const MessageList problem{status.verdict.headline};
        const QList<EvidenceRef> &evidence = status.verdict.evidence;
        if (status.state == PoolState::Full)
            block(draft.plan, "replicate.pool",
                  Message::tr("%1. Free some space first.", {problem}), "", evidence);
        else if (status.state >= PoolState::NotImported)
            block(draft.plan, "replicate.pool",
                  Message::tr("%1. Restore the pool first.", {problem}), "", evidence);
        else
            warn(draft.plan, "replicate.pool", status.verdict.headline, "", evidence);
    }
}

void requireOriginals(ActionPlan &plan, int guest, const ClusterSnapshot &snapshot)
{
    const Message fault = onlyCopyText(guest, snapshot);
    if (fault.isEmpty()
        || !isMachineReachable(machineOf(snapshot, replicationSourceOf(guest, snapshot))))
        return;
    block(plan, "replica.only-copy",
          message("%1. %2",
                  {MessageList{fault}, MessageList{replicaAdvice(ReplicaState::OnlyCopy)}}));
    plan.steps.clear();
}

ActionPlan planReplicate(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const std::vector<NodeFact<GuestStorage>> nodes
        = reportsOfFact(snapshot, &Machine::guestStorage);
    const GuestStorage files = nodes.empty() ? GuestStorage() : nodes.front().reported;
    const QString name = longGuestName(verb.vmid, files.settings.value(verb.vmid).name);
    PlanDraft draft{verb, snapshot,
                    planFor(verb, snapshot, Message::tr("Replicate %1 now", {name}))};
    const NodeName source = replicationSourceOf(verb.vmid, snapshot);
    const GuestReplication *job = firstOf(files.copies, [&](const GuestReplication &candidate) {
        return candidate.guest == verb.vmid
            && (verb.target.isEmpty() || candidate.target == verb.target);
    });
    if (nodes.empty() || (job && source.isEmpty())) {
        draft.block("replicate.unknown", Message::tr("No node has reported the replication jobs"));
    } else if (!job) {
        draft.block("replicate.job", Message::tr("Guest %1 has no replication job", {name}));
    } else if (job->target == source) {
        draft.block("replicate.moved",
                    Message::tr("The guest has moved to %1, and its job has not been reversed yet. "
                                "Try again in a minute.",
                                {source.text()}));
    } else {
        draft.plan.touches = {source, job->target};
        draft.evidence = {machineOf(snapshot, source).pveReplicationRuns.evidence};
        checkNode(draft.plan, source, snapshot);
        checkNode(draft.plan, job->target, snapshot);
        checkJobPools(draft, verb.vmid, files);
        requireOriginals(draft.plan, verb.vmid, snapshot);
        adviseSavingWrites(draft.plan, verb.vmid, snapshot);
        checkJobState(draft, *job, source);
        draft.add(replicateStep(*job, source));
    }
    return draft.finishPlan();
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/returnpause.h"

#include "core/action/run/nestedplan.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/testedstep.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/lostnode.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/zfscopies.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/jobsteps.h"
#include "core/stack/pve/newerwriteschecks.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// Restore redundancy saves the writes and resumes a job only if that has not run from its node.
QList<GuestReplication> jobsErasingWritesOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QList<VolumeCopies> copies = zfsCopiesOf(snapshot);
    const Machine &peer = machineOf(snapshot, peerOf(snapshot, node));
    QList<GuestReplication> jobs = replicationJobsOf(snapshot);
    jobs.removeIf([&](const GuestReplication &job) {
        const auto isAtRisk = [&](const VolumeCopies &volume) {
            const NodeCopy &copy = volume.on(node);
            return volume.guests.contains(job.guest) && copy.ownWrites != OwnWrites::None
                && copy.reconnection != Reconnection::Keeps;
        };
        return job.disabled || lastKnownRunOf(job.guest, peer, node).last
            || std::ranges::none_of(copies, isAtRisk);
    });
    return jobs;
}

// HA recovers these guests unless their node rejoins in time. It leaves a frozen guest in place.
QList<GuestReplication> jobsAwaitingFailover(const NodeName &node, const ClusterSnapshot &snapshot)
{
    if (!isLostToPeer(node, snapshot))
        return {};
    QList<GuestReplication> jobs = replicationJobsOf(snapshot);
    jobs.removeIf([&](const GuestReplication &job) {
        const HaService *service = serviceOf(job.guest, snapshot);
        return job.disabled || !service || service->frozen
            || service->state == ServiceState::Disabled || service->state == ServiceState::Failed
            || replicationSourceOf(job.guest, snapshot) != node;
    });
    return jobs;
}

// HA also recovers the guests of a node that rejoins while it is being fenced.
Expected<void> checkRecoveryIsOver(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    const std::optional<PveHaNode> entry = haNodeOf(node, snapshot);
    const auto isRecovering = [](const PveHaService &service) {
        return service.state == PveServiceState::Fence
            || service.state == PveServiceState::Recovery;
    };
    if (status && entry && !firstOf(status->services, isRecovering)
        && (entry->state == PveNodeState::Online || entry->state == PveNodeState::Maintenance))
        return {};
    return conditionNotMetError(Message::tr("%1 has not joined the cluster yet", {node.text()}));
}

Step resumeJobsOfStayingGuestsStep(const NodeName &node, const QList<GuestReplication> &jobs)
{
    const auto resume = [node, jobs](Shell &shell) {
        return awaitCondition(shell, std::bind_front(checkRecoveryIsOver, node)).and_then([&] {
            const SnapshotPtr now = shell.freshSnapshot();
            QStringList staying;
            for (const GuestReplication &job : jobs) {
                if (replicationSourceOf(job.guest, *now) == node)
                    staying << job.id;
            }
            return staying.isEmpty() ? Expected<void>()
                                     : runNestedStep(shell, resumeJobsStep(node, staying));
        });
    };
    return selfVerifyingStep(
        {.title = Message::tr("Resume the replication of the guests that have stayed on %1",
                              {node.text()}),
         .copies = CopyEffects::none(), // the nested step declares the jobs that it resumes
         .preview = u"pvesr enable JOB"_s,
         .timeout = 10min},
        resume);
}

bool bringsBack(const ActionPlan &plan, const Verb &verb, const NodeName &node)
{
    using enum VerbKind;
    const bool boots = verb.kind == PowerOn || verb.kind == PowerCycle || verb.kind == PowerReset;
    return verb.kind == ColdStart || (boots && node == verb.node)
        || plan.changes.nodes.value(node, NodeChange::Unpredicted) == NodeChange::Joins;
}

// A failed pause must not keep a node from being fenced.
void insertBeforeBoot(ActionPlan &plan, const Verb &verb, Step pause)
{
    const bool isFence = verb.kind == VerbKind::Fence;
    plan.steps.insert(plan.steps.begin() + (isFence ? 1 : 0), std::move(pause));
}

// Does not wait for a listing of the volumes, because the scheduler runs within a minute.
Expected<void> pauseErasingJobs(Shell &shell)
{
    const SnapshotPtr now = shell.freshSnapshot();
    QStringList erasing;
    NodeName by;
    for (const NodeName &node : nodesOf(*now)) {
        const NodeName owner = peerOf(*now, node);
        if (!freshFact(*now, owner, &Machine::pveReplicationRuns))
            continue;
        for (const GuestReplication &job : jobsErasingWritesOn(node, *now)) {
            erasing << job.id;
            by = owner;
        }
    }
    if (erasing.isEmpty())
        return {};
    shell.reportFinding(
        {.id = u"replicate.paused"_s,
         .severity = Severity::Warning,
         .text = Message::tr("These jobs are paused, because they could erase newer writes: %1. "
                             "Restore redundancy saves the writes and resumes the jobs",
                             {erasing.join(u", ")})});
    return runNestedStep(shell, pauseJobsStep(by, erasing));
}
} // namespace

void pauseJobsBeforeReturn(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        const NodeName peer = peerOf(snapshot, node);
        if (plan.steps.empty() || !bringsBack(plan, verb, node)
            || !isQuorateMemberNode(peer, snapshot))
            continue;
        declareFailback(plan, node, snapshot);
        const QList<GuestReplication> undecided = jobsAwaitingFailover(node, snapshot);
        QStringList jobs;
        for (const GuestReplication &job : jobsErasingWritesOn(node, snapshot) + undecided)
            jobs << job.id;
        if (jobs.isEmpty())
            continue;
        jobs.sort();
        insertBeforeBoot(plan, verb, pauseJobsStep(peer, jobs));
        if (!undecided.isEmpty())
            plan.steps.push_back(resumeJobsOfStayingGuestsStep(node, undecided));
        plan.changes.dataUnpredicted = true;
        warn(plan, "replicate.paused",
             Message::tr("%1 may hold newer writes, so replication is paused first. The guests "
                         "that have failed over stay without a current replica until Restore "
                         "redundancy has saved these writes",
                         {node.text()}),
             "rule 13");
    }
}

Step pauseErasingJobsStep()
{
    return selfVerifyingStep(
        {.title = Message::tr("Pause any replication job that would erase newer writes"),
         .copies = CopyEffects::none(),
         .preview = u"pvesr disable JOB"_s,
         .timeout = 5min},
        pauseErasingJobs);
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pverestore.h"

#include "core/action/node/nodedraft.h"
#include "core/action/node/restoreplan.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/limitedshell.h"
#include "core/action/steps/testedstep.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/health/jobs.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/strandedguest.h"
#include "core/plan/jobstages.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/jobsteps.h"
#include "core/stack/pve/joinhold.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/pveplan.h"
#include "core/stack/pve/pvesteps.h"
#include "core/stack/pve/replicationrun.h"
#include "core/stack/pve/savewritesstep.h"
#include "core/stack/pve/strandedplan.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
using GuestJobs = QList<GuestReplication>;

// The jobs whose first run from the peer will overwrite the volumes on `node`. A failover leaves a
// job without state, which shows at once, whereas the listing of the volumes can lag.
GuestJobs overwritingJobs(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine &peer = machineOf(snapshot, peerOf(snapshot, node));
    GuestJobs jobs = replicationJobsOf(snapshot);
    jobs.removeIf([&](const GuestReplication &job) {
        return replicationSourceOf(job.guest, snapshot) != peer.name
            || (job.target != node && job.target != peer.name)
            || lastKnownRunOf(job.guest, peer, node).last;
    });
    return jobs;
}

QStringList idsOfJobs(const GuestJobs &jobs, std::optional<bool> disabled = {})
{
    QStringList ids;
    for (const GuestReplication &job : jobs) {
        if (job.disabled == disabled.value_or(job.disabled))
            ids << job.id;
    }
    return ids;
}

GuestVolumes guestVolumesOf(int guest, const ClusterSnapshot &snapshot)
{
    const auto nodes = reportsOfFact(snapshot, &Machine::guestStorage);
    const VmName name
        = nodes.empty() ? VmName() : nodes.front().reported.settings.value(guest).name;
    return {.guest = guest,
            .name = longGuestName(guest, name),
            .datasets = replicatedDatasetsOf(guest, snapshot)};
}

// Without these facts, a job that erases writes would go unnoticed.
void requireJobStates(PlanDraft &draft, const NodeName &peer)
{
    const Machine &machine = machineOf(draft.snapshot, peer);
    if (!freshFact(machine, machine.guestStorage) || !freshFact(machine, machine.placements)
        || !freshFact(machine, machine.pveReplicationRuns))
        draft.block("replicate.unknown",
                    Message::tr("%1 has not reported its replication jobs", {peer.text()}));
}

// Without a rule, a group or the balancer, HA moves no guest to a node that joins. A maintenance
// would evict the guests that the node already runs.
bool needsHoldFromFailback(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    return status && !status->idle && !status->disarmed
        && (!status->rules.isEmpty() || status->balancesLoad || status->isFailbackPaused)
        && guestsOn(node, snapshot).isEmpty();
}

std::optional<Step> holdFromFailbackStep(const NodeName &node, const ClusterSnapshot &snapshot)
{
    if (!needsHoldFromFailback(node, snapshot))
        return std::nullopt;
    return pauseFailbackStep(peerOf(snapshot, node), node);
}

void addReplicationPause(PlanDraft &draft)
{
    const NodeName node = draft.verb.node;
    const NodeName peer = peerOf(draft.snapshot, node);
    requireJobStates(draft, peer);
    const QStringList running = idsOfJobs(overwritingJobs(node, draft.snapshot), false);
    if (!running.isEmpty())
        draft.add(pauseJobsStep(peer, running));
}

// Its job would fail, or roll back the disks on which the guest can start.
bool awaitsTakeover(int guest, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> view = guestWithId(guest, snapshot);
    const auto stranded = view ? strandedGuestOf(*view, snapshot) : std::nullopt;
    return stranded && stranded->cannotStart;
}

// A job that the administrator has disabled stays so.
GuestJobs jobsOfRestoration(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const GuestJobs overwriting = overwritingJobs(node, snapshot);
    GuestJobs jobs = replicationJobsOf(snapshot);
    jobs.removeIf([&](const GuestReplication &job) {
        return (job.disabled && !overwriting.contains(job)) || awaitsTakeover(job.guest, snapshot);
    });
    return jobs;
}

// After the hold has ended, because HA starts no guest on a node in maintenance.
void addReturnsToDisks(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    for (const GuestView &guest : guestsOf(snapshot)) {
        const std::optional<StrandedGuest> stranded = strandedGuestOf(guest, snapshot);
        if (!stranded || !stranded->cannotStart || stranded->holder != node)
            continue;
        const QList<Argument> names{guestName(guest), node.text(), stranded->home.text()};
        if (stranded->mayHaveLostWrites) {
            warn(plan, "restore.stranded",
                 Message::tr("%1 has lost a disk on %3, so it stays down and is not replicated. "
                             "Afterwards, take it over on %2",
                             names));
            continue;
        }
        note(plan, "restore.returns",
             Message::tr("%1 cannot start on %3, so it returns to its disks on %2", names));
        expectStart(plan, {guest}, node);
        plan.steps.push_back(returnToDisksStep(guest, node));
        closeStage(plan.steps, moveBackStage());
    }
}

Expected<void> checkJobsCurrent(const NodeName &node, const ClusterSnapshot &snapshot)
{
    if (reportsOfFact(snapshot, &Machine::guestStorage).empty())
        return undeterminedError(Message::tr("No node has reported the replication jobs"));
    for (const GuestReplication &job : jobsOfRestoration(node, snapshot)) {
        const ReplicationJob graded = assessReplicationJob(job, snapshot);
        if (graded.state != ReplicaState::Current)
            return conditionNotMetError(
                Message::tr("%1: %2", {QString::number(job.guest), MessageList{graded.detail}}));
    }
    return {};
}

// One failing job does not keep the other guests without a replica.
Expected<void> runJobsTogether(Shell &shell, const GuestJobs &jobs, const QList<NodeName> &nodes)
{
    std::vector<ReplicationRun> runs;
    for (const GuestReplication &job : jobs)
        runs.emplace_back(job.guest, job.id, nodes).requestEarly(shell);
    for (size_t copied = 0; copied < runs.size(); ++copied) {
        shell.reportProgress(
            {Message::tr("%1 of %2 guests copied", {qint64(copied), qint64(runs.size())}),
             double(copied) / double(runs.size())});
        if (Expected<void> done = runs[copied].awaitResult(shell); !done)
            return done;
    }
    return {};
}

Step replicateAllStep(const NodeName &node, const GuestJobs &jobs, const ClusterSnapshot &snapshot)
{
    QList<int> guests;
    for (const GuestReplication &job : jobs)
        guests << job.guest;
    return {{.title = Message::tr("Copy the data to %1", {node.text()}),
             .copies = CopyEffects::replicates(guests),
             .preview = u"pvesr schedule-now "_s + idsOfJobs(jobs).join(u"\npvesr schedule-now "),
             .timeout = 72h,
             .mayStopWatching = true,
             .runsUnattended = true},
            [jobs, nodes = nodesOf(snapshot)](Shell &shell) {
                return runJobsTogether(shell, jobs, nodes);
            },
            [node](Shell &shell) {
                return awaitWithin(shell, 3min, std::bind_front(checkJobsCurrent, node));
            }};
}

bool isOnlineForHa(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    if (!isQuorateMemberNode(node, snapshot) || !status)
        return false;
    const std::optional<PveHaNode> entry = haNodeOf(node, snapshot);
    return status->idle || status->disarmed || !entry || entry->state == PveNodeState::Online
        || entry->state == PveNodeState::Maintenance;
}

// HA may then move any of its guests to either node.
Step resumeFailbackWithoutHoldStep(const NodeName &by, const ClusterSnapshot &snapshot)
{
    QList<int> guests;
    for (const GuestReplication &job : replicationJobsOf(snapshot)) {
        if (serviceOf(job.guest, snapshot))
            guests << job.guest;
    }
    return resumeFailbackStep(by, CopyEffects::replicates(guests));
}

void addReplicaCopy(PlanDraft &draft)
{
    const NodeName node = draft.verb.node;
    const NodeName peer = peerOf(draft.snapshot, node);
    const bool isHeld = needsHoldFromFailback(node, draft.snapshot);
    if (isHeld) {
        if (!isOnlineForHa(node, draft.snapshot) || !isInHaMaintenance(node, draft.snapshot))
            draft.add(maintenanceAfterJoinStep(peer, node));
        draft.add(resumeFailbackStep(peer));
    }
    closeStage(draft.plan.steps, rejoinStage());
    GuestJobs overwriting = overwritingJobs(node, draft.snapshot);
    overwriting.removeIf([&draft](const GuestReplication &job) {
        return awaitsTakeover(job.guest, draft.snapshot);
    });
    if (!overwriting.isEmpty()) {
        QList<GuestVolumes> guests;
        for (const GuestReplication &job : overwriting)
            guests << guestVolumesOf(job.guest, draft.snapshot);
        draft.warn("restore.saves",
                   Message::tr("If these guests wrote on %1 after their last replication, a "
                               "read-only copy of their disks is saved there: %2",
                               {node.text(), listOf(guests, &GuestVolumes::name)}));
        draft.add(saveWritesStep(node, peer, guests));
        draft.add(resumeJobsStep(peer, idsOfJobs(overwriting)));
    }
    closeStage(draft.plan.steps, Message::tr("Keep unreplicated writes"));
    if (const GuestJobs jobs = jobsOfRestoration(node, draft.snapshot); !jobs.isEmpty())
        draft.add(replicateAllStep(node, jobs, draft.snapshot));
    if (!isHeld && isFailbackPaused(draft.snapshot))
        draft.add(resumeFailbackWithoutHoldStep(peer, draft.snapshot));
    closeStage(draft.plan.steps, dataCopyStage(node));
}

bool isRestored(const NodeName &node, const ClusterSnapshot &snapshot)
{
    // Resuming the failback alone would end the job without the moves that it has promised.
    return checkJobsCurrent(node, snapshot)
        && !(isFailbackPaused(snapshot)
             && (isInHaMaintenance(node, snapshot) || !guestsPromisedTo(node, snapshot).isEmpty()));
}

ActionPlan planFailbackResumption(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const char *title = QT_TRANSLATE_NOOP("Core", "Restore redundancy with %1");
    NodeDraft draft{{verb, snapshot, nodePlan(verb, snapshot, title)}};
    draft.requireOneClick();
    draft.plan.changes.othersUnpredicted = true;
    draft.add(resumeFailbackWithoutHoldStep(verb.node, snapshot));
    return draft.finishPlan();
}

Expected<void> rejoinPve(Shell &shell, const NodeName &node)
{
    return rejoinAfterBoot(
        shell, node,
        conditionFrom(std::bind_front(isOnlineForHa, node),
                      Message::tr("%1 has not joined the cluster yet", {node.text()})));
}

// A new node is a member before it has the QDevice's vote and its keys. It refuses logins during
// the join, and is then told from a lost source by the guests on its peer.
bool isBeingReplaced(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const bool mayBeNew = isMachineReachable(machineOf(snapshot, node))
        || !guestsOn(peerOf(snapshot, node), snapshot).isEmpty();
    return mayBeNew && guestsOn(node, snapshot).isEmpty()
        && std::ranges::any_of(jobsOf(snapshot), [](const Job &job) {
               return job.intent.subject == u"replace-node";
           });
}

// A lone survivor's maintenance must not block its peer's return.
NodeHold pveHoldOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    if (survivorOf(node, snapshot).isEmpty())
        return NodeHold::None;
    if (isBeingReplaced(node, snapshot))
        return NodeHold::NewSystem;
    return isInHaMaintenance(node, snapshot) ? NodeHold::Returning : NodeHold::None;
}

QList<GuestView> guestsReturningTo(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    return status ? guestsOfServices(servicesReturningTo(node, *status), snapshot)
                  : QList<GuestView>();
}

Expected<void> checkFitForPveGuests(const NodeName &node, const ClusterSnapshot &snapshot)
{
    if (const Message fault = haDaemonFaultOf(node, snapshot); !fault.isEmpty())
        return conditionNotMetError(fault);
    return checkJobsCurrent(node, snapshot);
}
} // namespace

ActionPlan planPveRestoration(const Verb &verb, const ClusterSnapshot &snapshot)
{
    static const RestoreStack stack{
        .planMigration = pvePlannerFor(VerbKind::Migrate),
        .hasRejoined = isOnlineForHa,
        .rejoin = rejoinPve,
        .rejoinPreview = previewOf(startCorosyncCommand()),
        .holding
        = NodeHolding{.holdOf = pveHoldOf,
                      .holdStep = holdFromFailbackStep,
                      .checkFit = checkFitForPveGuests,
                      .planAdmission = pvePlannerFor(VerbKind::EndMaintenance),
                      .fitnessPreview = u"ha-manager status; pvesr status"_s,
                      .admissionPreview = u"ha-manager crm-command node-maintenance disable NODE"_s,
                      .returningGuests = guestsReturningTo},
        .replicas = ReplicaRestoration{
            .isComplete = isRestored, .addPause = addReplicationPause, .addCopy = addReplicaCopy}};
    ActionPlan plan = planRestoration(stack, verb, snapshot);
    if (hasNothingToRestore(plan) && isFailbackPaused(snapshot))
        return planFailbackResumption(verb, snapshot);
    if (!plan.blocked() && !needsHoldFromFailback(verb.node, snapshot)
        && !isInHaMaintenance(verb.node, snapshot))
        declareFailback(plan, verb.node, snapshot);
    if (!plan.blocked())
        addReturnsToDisks(plan, verb.node, snapshot);
    return plan;
}

ActionPlan planReplicationPause(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const char *title = QT_TRANSLATE_NOOP("Core", "Pause replication to %1");
    NodeDraft draft{{verb, snapshot, nodePlan(verb, snapshot, title)}};
    draft.requireOneClick();
    if (draft.plan.blocked())
        return draft.plan;
    const NodeName peer = peerOf(snapshot, verb.node);
    draft.plan.touches = {peer};
    checkNode(draft.plan, peer, snapshot);
    addReplicationPause(draft);
    if (!guestsThatHaMayMoveTo(verb.node, snapshot).isEmpty())
        draft.add(pauseFailbackStep(peer, verb.node));
    if (draft.plan.blocked())
        return draft.finishPlan();
    if (draft.plan.steps.empty())
        draft.block(
            "replicate.nothing",
            Message::tr("No running job would erase newer writes on %1", {verb.node.text()}));
    else
        draft.note("replicate.paused",
                   Message::tr("The guests cannot fail over until Restore redundancy has saved "
                               "their writes on %1 and resumed the jobs",
                               {verb.node.text()}));
    return draft.finishPlan();
}

ActionPlan planWritesDiscard(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const QString guest = QString::number(verb.vmid);
    PlanDraft draft{
        verb, snapshot,
        planFor(verb, snapshot, Message::tr("Discard the saved copy of guest %1", {guest}))};
    QList<SavedWrites> found = savedWritesOf(snapshot);
    found.removeIf([&verb](const SavedWrites &saved) {
        return saved.guest != verb.vmid || (!verb.target.isEmpty() && saved.node != verb.target);
    });
    if (found.size() != 1) {
        draft.block(
            "discard.copy",
            found.isEmpty()
                ? Message::tr("No saved copy of guest %1 is listed", {guest})
                : Message::tr("Both nodes have a saved copy of guest %1. Name the node", {guest}));
        return draft.plan;
    }
    const SavedWrites &saved = found.constFirst();
    draft.plan.touches = {saved.node};
    if (!isMachineReachable(machineOf(snapshot, saved.node)))
        draft.block("node.unreachable", Message::tr("%1 is unreachable", {saved.node.text()}));
    draft.warn(
        "discard.loss",
        Message::tr("The writes that only these datasets on %1 hold will be lost for good: %2",
                    {saved.node.text(), saved.datasets().join(u", ")}));
    draft.note("discard.clone",
               Message::tr("A clone that was made to read them, whose name ends in “-read”, is "
                           "destroyed too"));
    draft.requireTypedName(guest, /*reason=*/true);
    draft.plan.needs = UserRole::Administrator;
    draft.add(discardWritesStep(saved));
    return draft.finishPlan();
}
} // namespace Core

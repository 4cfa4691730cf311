// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/protectplan.h"

#include "core/action/guest/guestdraft.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/memberconditions.h"
#include "core/action/steps/preflight.h"
#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/replicationjob.h"
#include "core/model/prediction/failuremodel.h"
#include "core/stack/pve/jobsteps.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/pvemembership.h"
#include "core/stack/pve/quorumnodeplans.h"
#include "core/stack/pve/replicateplan.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto protectedJobInterval = 5min;

struct ProtectDraft : PlanDraft {
    QList<GuestView> guests = {};
    GuestStorage files = {};

    NodeName peerOf(const GuestView &guest) const { return Core::peerOf(snapshot, guest.home); }
    // For a moment after a failover, the job's target is the guest's own node.
    const GuestReplication *jobOf(const GuestView &guest) const
    {
        return firstWith(files.copies, &GuestReplication::guest, guest.id);
    }
};

ProtectDraft protectDraft(const Verb &verb, const ClusterSnapshot &snapshot, const char *title)
{
    ProtectDraft draft{{verb, snapshot, planFor(verb, snapshot)}};
    QStringList names;
    for (const int id : verb.guests()) {
        const Verb guestVerb{.kind = verb.kind, .vmid = id};
        const GuestDraft found = guestDraft(guestVerb, snapshot, title);
        addFindingsOnce(draft.plan, found.plan.findings);
        draft.guests << found.guest;
        names << longGuestName(id, found.guest.name);
    }
    draft.plan.title = message(title, {shortList(names)});
    draft.plan.touches = nodesOf(snapshot);
    draft.plan.changes.dataUnpredicted = true;
    for (const NodeName &node : nodesOf(snapshot))
        checkNode(draft.plan, node, snapshot);
    const std::vector<NodeFact<GuestStorage>> nodes
        = reportsOfFact(snapshot, &Machine::guestStorage);
    if (draft.plan.touches.size() != 2)
        draft.block("protect.pair", Message::tr("This action requires exactly two nodes"));
    else if (nodes.empty())
        draft.block("replicate.unknown", Message::tr("No node has reported the replication jobs"));
    else
        draft.files = nodes.front().reported;
    return draft;
}

bool needsReplica(const GuestDisk &disk, const GuestStorage &files)
{
    const Storage *storage = firstWith(files.storages, &Storage::id, disk.storage);
    return storage && isLocal(disk, *storage) && isReplicable(disk, *storage);
}

GuestJob plannedJobOf(const ProtectDraft &draft, const GuestView &guest)
{
    const GuestReplication *existing = draft.jobOf(guest);
    GuestJob job{guest.id, existing ? existing->id : u"%1-0"_s.arg(guest.id), guest.home,
                 draft.peerOf(guest)};
    for (const GuestDisk &disk : draft.files.disks) {
        if (disk.guest == guest.id && needsReplica(disk, draft.files))
            job.volumes << disk.volume.section(u'/', -1);
    }
    return job;
}

// For a restart, a replicated disk is equivalent to a shared disk.
ClusterSnapshot withPlannedReplicas(const ProtectDraft &draft)
{
    GuestStorage files = draft.files;
    const auto markReplicated = [&draft](QList<GuestDisk> &disks) {
        for (GuestDisk &disk : disks)
            disk.markedShared = disk.markedShared || needsReplica(disk, draft.files);
    };
    markReplicated(files.disks);
    for (GuestStartup &startup : files.pending)
        markReplicated(startup.disks);
    ClusterSnapshot snapshot = draft.snapshot;
    for (Machine &node : snapshot.machines) {
        if (node.guestStorage.value)
            node.guestStorage.value = files;
    }
    return snapshot;
}

// Returns whether all requirements of the guest could be checked.
bool checkProtectable(ProtectDraft &draft, const GuestView &guest, const Takeover &takeover)
{
    const NodeName peer = draft.peerOf(guest);
    const GuestFate fate = takeover.checkStartOn(peer, guest);
    const QList<Argument> args{guestName(guest), peer.text(), MessageList{fate.why}};
    if (fate.fate == Fate::Unknown)
        draft.warn("protect.unchecked", Message::tr("%1 may not start on %2: %3", args));
    else if (fate.fate != Fate::Restarts)
        draft.block("protect.unfit", Message::tr("%1 could not start on %2: %3", args));
    return fate.fate == Fate::Restarts;
}

// Without a quorum server, HA resets the healthy node when the other one fails.
void checkTakeoverCapacity(ProtectDraft &draft, const NodeName &node, const Takeover &takeover)
{
    if (const auto votes = votesWithout(node, draft.snapshot);
        !votes || votes->left < votes->needed)
        draft.block("protect.votes",
                    Message::tr("If %1 failed, the other node would lose quorum and be reset by "
                                "HA. Add a quorum server, or restore its vote",
                                {node.text()}));
    if (!firstWith(draft.guests, &GuestView::home, node))
        return;
    QList<GuestView> moving = guestsOn(node, draft.snapshot);
    moving.removeIf([&draft](const GuestView &guest) {
        return !guest.highlyAvailable && !firstWith(draft.guests, &GuestView::id, guest.id);
    });
    const Consequence memory = takeover.checkMemoryFor(moving, peerOf(draft.snapshot, node));
    if (memory.state == VerdictState::Warning)
        draft.block("protect.memory", memory.text);
}

// The scheduler may have made the copy while the earlier steps ran.
Step initialReplicationStep(const GuestJob &job)
{
    Step step = runJobStep(job);
    step.execute = [id = job.id, run = step.execute](Shell &shell) {
        const SnapshotPtr now = shell.freshSnapshot();
        const QList<GuestReplication> jobs = replicationJobsOf(*now);
        const GuestReplication *made = firstWith(jobs, &GuestReplication::id, id);
        return made && assessReplicationJob(*made, *now).state == ReplicaState::Current
            ? Expected<void>()
            : run(shell);
    };
    return step;
}

// All jobs are created first, so that the scheduler needs no pause between the copies.
void addFirstReplications(ProtectDraft &draft)
{
    std::vector<Step> runs;
    for (const GuestView &guest : std::as_const(draft.guests)) {
        const GuestJob job = plannedJobOf(draft, guest);
        const GuestReplication *existing = draft.jobOf(guest);
        if (job.volumes.isEmpty()
            || (existing
                && assessReplicationJob(*existing, draft.snapshot).state == ReplicaState::Current))
            continue;
        checkJobPools(draft, guest.id, draft.files);
        requireOriginals(draft.plan, guest.id, draft.snapshot);
        adviseSavingWrites(draft.plan, guest.id, draft.snapshot);
        if (!existing)
            draft.add(createJobStep(job, protectedJobInterval, u"binome-protect"_s));
        else if (existing->disabled)
            draft.block(
                "replicate.disabled",
                Message::tr("The job is disabled. Enable it first: pvesr enable %1", {job.id}));
        runs.push_back(initialReplicationStep(job));
    }
    if (!draft.plan.steps.empty())
        draft.warn("protect.loss",
                   Message::tr(
                       "A failover loses the changes since the last replication: about %1 at most.",
                       {std::chrono::milliseconds(protectedJobInterval)}));
    draft.add(std::move(runs));
    for (Step &step : draft.plan.steps)
        step.info.leftOnCancel = Message::tr("The replication jobs keep running. Protect the "
                                             "guests again to continue, or remove the protection");
}

// The command includes the guest's state, which may have changed during a long initial replication.
void addMembershipChange(ProtectDraft &draft, VerbKind kind, const GuestView &guest,
                         const ClusterSnapshot &snapshot)
{
    const ActionPlan part = planHaMembership({.kind = kind, .vmid = guest.id}, snapshot);
    addFindingsOnce(draft.plan, part.findings);
    for (Step step : part.steps) {
        step.info.isSkippable = true;
        draft.add(onlyIf(guestRunsOnCondition(guest.id, guest.hosts), std::move(step)));
    }
}

Condition guestsProtectedCondition(const QList<int> &guests)
{
    return [guests](const ClusterSnapshot &now) -> Expected<void> {
        const FailureModel model(now, replicationOf(now));
        for (const int id : guests) {
            const NodeName host = guestWithId(id, now).value_or(GuestView()).hosts.value(0);
            const QList<GuestFate> fates = host.isEmpty()
                ? QList<GuestFate>()
                : model.predict({{FailureKind::Hang, host}}).guests;
            const GuestFate *fate = firstWith(fates, &GuestFate::id, id);
            if (!fate)
                return conditionNotMetError(
                    Message::tr("%1 is not running", {QString::number(id)}));
            if (fate->fate != Fate::Restarts)
                return conditionNotMetError(Message::tr("The failover of %1 is not ready: %2",
                                                        {fate->name, MessageList{fate->why}}));
        }
        return {};
    };
}

// With a fault in a pool, the replica may be the only good copy.
void addReplicaDeletion(ProtectDraft &draft, const GuestView &guest)
{
    const Condition isOriginalHealthy = conditionFrom(
        [verb = draft.verb, files = draft.files, guest](const ClusterSnapshot &now) {
            PlanDraft original{verb, now};
            original.plan.touches = {guest.home};
            checkJobPools(original, guest.id, files);
            return original.plan.findings.isEmpty()
                && freshFact(now, guest.home, &Machine::zfsPools);
        },
        Message::tr(
            "The replica of %1 is not deleted, because its pool on %2 is not known to be healthy",
            {guestName(guest), guest.home.text()}));
    if (const Expected<void> healthy = isOriginalHealthy(draft.snapshot); !healthy)
        draft.block("protect.original", healthy.error().what);
    requireOriginals(draft.plan, guest.id, draft.snapshot);
    if (!draft.plan.blocked())
        draft.warn("protect.replica",
                   Message::tr("The replica of %1 on %2 will be deleted. Its disks on %3 are kept",
                               {guestName(guest), draft.peerOf(guest).text(), guest.home.text()}));
    draft.requireTypedName(QString::number(draft.verb.vmid));
    adviseSavingWrites(draft.plan, guest.id, draft.snapshot);
    Step step = deleteJobStep(plannedJobOf(draft, guest));
    step.info.isSkippable = true;
    draft.add(onlyIf(both(guestAssignedCondition(guest.id, guest.home), isOriginalHealthy),
                     std::move(step)));
}
} // namespace

ActionPlan planProtect(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ProtectDraft draft = protectDraft(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Protect %1"));
    if (draft.plan.blocked())
        return draft.plan;
    addFirstReplications(draft);
    for (const GuestView &guest : std::as_const(draft.guests)) {
        if (guest.service)
            draft.add(keepOnPairSteps(draft.plan, guest.service->name, snapshot));
    }
    if (draft.plan.steps.empty() && !draft.plan.blocked()
        && std::ranges::all_of(draft.guests, &GuestView::highlyAvailable)) {
        draft.block("protect.done",
                    Message::tr("Already under HA, with nothing left to replicate: %1",
                                {namesOf(draft.guests)}));
        return draft.plan;
    }
    const ClusterSnapshot replicated = withPlannedReplicas(draft);
    const Takeover takeover(replicated, replicationOf(replicated));
    QList<int> provable; // a stopped guest has no prediction
    for (const GuestView &guest : std::as_const(draft.guests)) {
        if (checkProtectable(draft, guest, takeover) && !guest.hosts.isEmpty())
            provable << guest.id;
        if (!guest.highlyAvailable && !draft.plan.blocked())
            addMembershipChange(draft, VerbKind::ManageGuest, guest, replicated);
    }
    for (const NodeName &node : nodesOf(snapshot))
        checkTakeoverCapacity(draft, node, takeover);
    if (!provable.isEmpty())
        draft.add(conditionStep(
            Message::tr("Check that these guests would fail over: %1", {joinedIds(provable)}),
            "binomectl risk", 3min, guestsProtectedCondition(provable)));
    return draft.finishPlan();
}

ActionPlan planUnprotect(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ProtectDraft draft
        = protectDraft(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Remove the protection of %1"));
    if (draft.plan.blocked())
        return draft.plan;
    for (const GuestView &guest : std::as_const(draft.guests)) {
        if (guest.highlyAvailable)
            addMembershipChange(draft, VerbKind::ReleaseGuest, guest, snapshot);
        const GuestReplication *job = draft.jobOf(guest);
        if (job && job->isOurs)
            addReplicaDeletion(draft, guest);
        else if (job)
            draft.note(
                "protect.kept",
                Message::tr("The replication job %1 is kept, because Binôme did not create it",
                            {job->id}));
    }
    if (draft.plan.steps.empty() && !draft.plan.blocked())
        draft.block("protect.done", Message::tr("There is nothing to undo."));
    return draft.finishPlan();
}
} // namespace Core

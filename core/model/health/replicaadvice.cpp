// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/replicaadvice.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/newerwrites.h"
#include "core/model/health/strandedguest.h"

namespace Core
{
namespace
{
bool startsGuest(const Problem &problem)
{
    return problem.kind == ProblemKind::GuestDown || problem.kind == ProblemKind::GuestFailed
        || problem.remedy == VerbKind::StartGuest || problem.remedy == VerbKind::RecoverService;
}

void deferTo(const Problem &cause, Problem &problem)
{
    problem.remedy = Remedy::None;
    problem.nextStep = cause.nextStep;
}

// The node's own problem has the banner, and its usual advice is to power the node on.
void mentionNewerWrites(Problem &lost, const Problems &problems, const ClusterSnapshot &snapshot)
{
    const Problem *writes = firstOf(problems, [&lost](const Problem &problem) {
        return problem.kind == ProblemKind::NewerWrites && problem.node == lost.node;
    });
    if (!writes)
        return;
    if (!lost.summary.isEmpty())
        lost.summary = Message::tr("%1. %2 may hold newer writes",
                                   {MessageList{lost.summary}, lost.node.text()});
    if (isCutOff(lost.node, snapshot)) {
        const bool isPaused = writes->remedy != VerbKind::PauseReplication;
        lost.remedy = writes->remedy;
        lost.nextStep = isPaused
            ? Message::tr("Replication is paused. Repair the cluster links of %1, then Restore "
                          "redundancy saves its newer writes",
                          {lost.node.text()})
            : Message::tr("Pause replication before you reconnect %1", {lost.node.text()});
        return;
    }
    if (lost.remedy == VerbKind::PowerOn)
        lost.remedy = VerbKind::RestoreNode;
    // A node that was just told to start has its own advice.
    if (lost.kind == ProblemKind::NodeLost && machineOf(snapshot, lost.node).order)
        return;
    lost.nextStep = writes->remedy == VerbKind::PauseReplication
        ? Message::tr("Restore redundancy saves its newer writes. Pause replication before you "
                      "start or reconnect %1 by hand",
                      {lost.node.text()})
        : Message::tr("Replication is paused. Restore redundancy saves its newer writes");
}

// Starting, replicating or restoring cannot work, or would roll back the only complete disks.
void offerMoveToDisks(Problems &problems, const GuestView &guest, const StrandedGuest &stranded)
{
    const QList<Argument> args{stranded.holder.text(), shortGuestName(guest.id, guest.name),
                               stranded.home.text()};
    for (Problem &problem : problems) {
        const bool isAboutWrites = problem.kind == ProblemKind::NewerWrites;
        if (problem.guest != guest.id
            || !(startsGuest(problem) || isAboutWrites || isReplicaProblem(problem.kind)))
            continue;
        if (startsGuest(problem) && !stranded.missing.isEmpty()) {
            problem.consequence = Message::tr("one of its disks is missing on %1", args.last(1));
            problem.summary = Message::tr(
                "%1 is stopped: %2",
                {longGuestName(guest.id, guest.name), MessageList{problem.consequence}});
        }
        if (stranded.isHolderRead) {
            problem.remedy = VerbKind::TakeOverGuest;
            problem.nextStep = Message::tr(
                "%1. Keep its replication job, and start it there with “binomectl guest CLUSTER "
                "take-over %2”",
                {MessageList{stranded.missing.isEmpty()
                                 ? Message::tr("Only %1 has the latest writes of %2", args.first(2))
                                 : Message::tr("Only %1 has all the disks of %2", args.first(2))},
                 args.at(1)});
        } else if (!isAboutWrites && !stranded.missing.isEmpty()) {
            problem.remedy = VerbKind::RestoreNode;
            problem.node = stranded.holder;
            problem.nextStep = Message::tr("%3 lacks a disk of %2. Bring %1 back with Restore "
                                           "redundancy, and keep its disks",
                                           args);
        }
    }
}

bool advisesNetworkRepair(const Problem &problem)
{
    using enum ProblemKind;
    return problem.kind == NodesSeparated || problem.kind == QuorumLost
        || problem.kind == NetworkLost || problem.kind == ProblemKind::LinkDown;
}

// Only the broken network keeps the jobs from running.
void pauseBeforeNetworkRepair(Problems &problems, const ClusterSnapshot &snapshot)
{
    if (!firstOf(problems, advisesNetworkRepair))
        return;
    QList<FailedOverGuest> running = newerWritesOf(snapshot);
    running.removeIf([](const FailedOverGuest &writes) { return writes.job.disabled; });
    for (Problem &problem : problems) {
        if (running.isEmpty() || !advisesNetworkRepair(problem))
            continue;
        problem.nextStep = problem.nextStep.isEmpty()
            ? newerWritesAdvice(running)
            : Message::tr("%1. Only then: %2",
                          {MessageList{newerWritesAdvice(running)}, MessageList{problem.nextStep}});
    }
}
} // namespace

Message replicaAdvice(ReplicaState state)
{
    switch (state) {
    case ReplicaState::Failing:
    case ReplicaState::Overdue:
        return Message::tr("Read the log of the job, fix the cause, then replicate again");
    case ReplicaState::Missing:
        return Message::tr("Replicate now, or wait for the next run");
    case ReplicaState::Behind:
    case ReplicaState::Diverged:
        return Message::tr("Copy any data that you need from the replica, then replicate. If the "
                           "job finds no common snapshot, remove that volume from the target");
    case ReplicaState::OnlyCopy:
        return Message::tr("Do not delete the replica or its job. Take the stopped guest over on "
                           "the node that has its disks, or copy the volume back with “zfs send”");
    case ReplicaState::Current:
    case ReplicaState::Unknown:
    case ReplicaState::FirstRun:
    case ReplicaState::Disabled:
        break;
    }
    return {};
}

void guardAdviceOnReplicas(Problems &problems, const QList<GuestView> &guests,
                           const ClusterSnapshot &snapshot)
{
    for (Problem &problem : problems) {
        if (problem.kind == ProblemKind::NodeLost || problem.kind == ProblemKind::SwitchedOff)
            mentionNewerWrites(problem, problems, snapshot);
    }
    pauseBeforeNetworkRepair(problems, snapshot);
    for (const Problem &cause : Problems(problems)) {
        const bool isOnlyCopy = cause.kind == ProblemKind::ReplicaOnlyCopy;
        const bool hasNewerWrites = cause.kind == ProblemKind::NewerWrites;
        if (!isOnlyCopy && !hasNewerWrites)
            continue;
        for (Problem &problem : problems) {
            const bool replicates
                = isReplicaProblem(problem.kind) && problem.kind != ProblemKind::ReplicaOnlyCopy;
            if (problem.guest == cause.guest && (isOnlyCopy ? startsGuest(problem) : replicates))
                deferTo(cause, problem);
        }
    }
    for (const GuestView &guest : guests) {
        if (const auto stranded = strandedGuestOf(guest, snapshot);
            stranded && stranded->cannotStart)
            offerMoveToDisks(problems, guest, *stranded);
    }
}
} // namespace Core

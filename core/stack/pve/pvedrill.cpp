// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvedrill.h"

#include "core/action/node/nodedraft.h"
#include "core/action/run/nestedplan.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/limitedshell.h"
#include "core/action/steps/testedstep.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/replicationverdict.h"
#include "core/model/health/zfscopies.h"
#include "core/stack/corosync/corosyncdrill.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/pve/guestlocks.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/jobsteps.h"
#include "core/stack/pve/newerwriteschecks.h"
#include "core/stack/pve/pveplan.h"
#include "core/stack/pve/rejoinhold.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The timer removes the file if the drill ends before the node boots.
constexpr auto holdRejoinScript = R"sh(set -- "$BINOME_ROOT$1" "$2"
setsid sh -c 'sleep 600; rm -f "$0"' "$1" </dev/null >/dev/null 2>&1 &
mkdir -p "${1%/*}" && printf %s "$2" >"$1" && sync "$1" "${1%/*}")sh";

Command commandOnRejoinHold(const QString &start)
{
    Command command = scriptCommand(start + uR"( "$BINOME_ROOT$1")"_s, {RejoinHold::path});
    command.shownAs = start + u' ' + RejoinHold::path;
    return command;
}

Step holdRejoinStep(const NodeName &node)
{
    return stepWithStateTests(
        {.title
         = Message::tr("Make %1 wait for the failover at its next boot, for 5 minutes at most",
                       {node.text()}),
         .copies = CopyEffects::none(),
         .leftOnCancel
         = Message::tr("If %1 boots within 10 minutes, it may wait 5 minutes before it "
                       "rejoins. To prevent this, delete %2",
                       {node.text(), RejoinHold::path})},
        {{node, visibleScript(holdRejoinScript, {RejoinHold::path, RejoinHold::unit})}},
        {{node, commandOnRejoinHold(u"test -s"_s),
          Message::tr("%1 was not changed.", {RejoinHold::path})}});
}

// A reload would abort the pending start of corosync, so it waits for that start to end.
Command releaseRejoinCommand()
{
    const Command start = startCorosyncCommand();
    Command release
        = shellCommand(R"(rm -f "$BINOME_ROOT$1" && shift && "$@" && systemctl daemon-reload)",
                       QStringList{RejoinHold::path, start.program} + start.arguments);
    release.shownAs
        = u"rm -f %1; %2; systemctl daemon-reload"_s.arg(RejoinHold::path, start.shownAs);
    release.timeout = start.timeout;
    return release;
}

Step releaseRejoinStep(const NodeName &node)
{
    const Command release = releaseRejoinCommand();
    const StateTest booted{
        node, commandLine({u"true"_s}),
        Message::tr("%1 did not respond after the reset. Check its console.", {node.text()})};
    const auto inService = [node](const ClusterSnapshot &now) {
        const std::optional<PveHaNode> state = haNodeOf(node, now);
        return isQuorateMemberNode(node, now) && state && state->state == PveNodeState::Online
            && haDaemonFaultOf(node, now).isEmpty();
    };
    Step step = commandStep(
        {.title = Message::tr("Wait for %1 to boot, then rejoin it to the cluster", {node.text()}),
         .copies = CopyEffects::returns(node),
         .timeout = bootTimeout,
         .mayStopWatching = true,
         .runsUnattended = true},
        node, release,
        conditionFrom(inService, Message::tr("%1 has not joined the cluster yet", {node.text()})));
    step.execute = [booted, send = step.execute](Shell &shell) {
        return awaitTests(shell, {booted}).and_then([&] { return send(shell); });
    };
    return withQdeviceVoteCheck(node, std::move(step));
}

// The node may start the guest by itself at the same time, so only the result counts.
Step startAfterDrillStep(const GuestView &guest, const NodeName &node)
{
    const Condition runs = guestRunsOnCondition(guest.id, {node});
    const auto start = [runs, id = guest.id](Shell &shell) {
        return runs(*shell.freshSnapshot()).or_else([&](const Error &) {
            const Expected<void> started
                = runPveVerb(shell, {.kind = VerbKind::StartGuest, .vmid = id});
            return runs(*shell.freshSnapshot()) ? Expected<void>() : started;
        });
    };
    return {{.title = Message::tr("Start %1 on %2", {guestName(guest), node.text()}),
             .copies = CopyEffects::starts({guest.id}, node),
             .preview = u"%1 start %2"_s.arg(guest.isContainer ? u"pct"_s : u"qm"_s).arg(guest.id),
             .timeout = 5min,
             .isSkippable = true},
            start,
            [runs](Shell &shell) { return awaitWithin(shell, 1min, runs); }};
}

// A job that failed while the node was down would be retried only minutes later.
Step resumeReplicationStep(const QList<GuestReplication> &jobs, const QList<AcceptedLoss> &givenUp)
{
    const auto rerun = [givenUp](Shell &shell) {
        Expected<void> done;
        for (const GuestReplication &job : replicationJobsOf(*shell.freshSnapshot())) {
            const SnapshotPtr now = shell.freshSnapshot();
            Step run = runJobStep({job.guest, job.id, peerOf(*now, job.target), job.target});
            run.info.acceptedLosses = givenUp;
            if (done && !job.disabled
                && assessReplicationJob(job, *now).state != ReplicaState::Current)
                done = runNestedStep(shell, run);
        }
        return done;
    };
    QList<int> guests;
    for (const GuestReplication &job : jobs) {
        if (!job.disabled)
            guests << job.guest;
    }
    return {{.title = Message::tr("Bring the replicas up to date"),
             .copies = CopyEffects::replicates(guests),
             .preview = u"pvesr schedule-now JOB"_s,
             .timeout = 1h,
             .mayStopWatching = true,
             .runsUnattended = true},
            rerun,
            [](Shell &shell) { return awaitWithin(shell, 3min, checkReplicationIsCurrent); }};
}

// The plan names this loss, and its confirmation is typed.
QList<AcceptedLoss> writesGivenUpByDrill(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QList<GuestView> guests = guestsOn(node, snapshot);
    QList<AcceptedLoss> losses;
    for (const VolumeCopies &volume : zfsCopiesOf(snapshot)) {
        const GuestView *guest = firstWith(guests, &GuestView::id, volume.guests.constFirst());
        if (guest && guest->highlyAvailable)
            losses.append({volume.volume, node});
    }
    return losses;
}

DrillMethod pveDrillMethod(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot)
{
    const NodeName &node = verb.node;
    const QList<GuestView> guests = guestsOn(node, snapshot);
    const QList<GuestReplication> jobs = replicationJobsOf(snapshot);
    if (std::ranges::none_of(guests, &GuestView::highlyAvailable))
        block(plan, "drill.idle",
              Message::tr("%1 runs no HA guest, so nothing would fail over", {node.text()}));
    if (isBackupRunningOn(node, snapshot))
        block(plan, "drill.backup",
              Message::tr("A backup is running on %1. Test the failover when it has ended",
                          {node.text()}));
    DrillMethod method = selfResetMethod(plan, verb, snapshot);
    method.statusCommand = u"ha-manager status"_s;
    method.hold = DrillHold{.set = holdRejoinStep(node),
                            .release = releaseRejoinStep(node),
                            .withdraw = commandOnRejoinHold(u"rm -f"_s)};
    QList<GuestView> replicated;
    for (const GuestView &guest : guests) {
        if (!guest.highlyAvailable) {
            expectStop(plan, {guest}, StoppedUntil::NodeReturns);
            method.recovery.push_back(startAfterDrillStep(guest, node));
        } else if (const GuestReplication *job
                   = firstWith(jobs, &GuestReplication::guest, guest.id)) {
            method.preparation.push_back(runJobStep({guest.id, job->id, node, job->target}));
            replicated << guest;
            expectNewerWrites(plan, guest.id);
        }
    }
    if (!replicated.isEmpty())
        warn(plan, "drill.loss",
             Message::tr("These guests are replicated first, one after the other. Each permanently "
                         "loses what it writes after its replication has begun: %1",
                         {namesOf(replicated)}),
             "rule 13");
    if (!jobs.isEmpty())
        method.recovery.push_back(
            resumeReplicationStep(jobs, writesGivenUpByDrill(node, snapshot)));
    return method;
}
} // namespace

ActionPlan planPveNodeDrill(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planNodeDrill(pveDrillMethod, verb, snapshot);
    const QList<AcceptedLoss> givenUp = writesGivenUpByDrill(verb.node, snapshot);
    for (Step &step : plan.steps)
        step.info.acceptedLosses << givenUp;
    return plan;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/aftermath.h"

#include "core/action/drbd/drbdsteps.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/preflight.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
Message describeMembership(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const NodeName observer = survivorOf(verb.node, snapshot);
    const Members *members = freshFact(snapshot, observer, &Machine::members);
    if (!members)
        return Message::tr("no node reports whether %1 is a cluster member", {verb.node.text()});
    for (const Member &entry : *members) {
        if (entry.name != verb.node || entry.state != MemberState::Member)
            continue;
        if (entry.joined.isEmpty()) // not every stack reports the join time
            return Message::tr("%1 reports that %2 is a cluster member",
                               {observer.text(), verb.node.text()});
        return Message::tr("%1 reports that %2 has been a member since %3",
                           {observer.text(), verb.node.text(), entry.joined});
    }
    return Message::tr("%1 reports that %2 is not a cluster member",
                       {observer.text(), verb.node.text()});
}

Message describePowerState(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const auto views = snapshot.machines.value(verb.node).bmc;
    for (const Observed<BmcState> &view : views) {
        if (!view.value || view.error || view.value->power == PowerState::Unknown)
            continue;
        return view.value->power == PowerState::Off
            ? Message::tr("the BMC reports that %1 is powered off", {verb.node.text()})
            : Message::tr("the BMC reports that %1 is powered on", {verb.node.text()});
    }
    return Message::tr("the BMC of %1 does not report the power state", {verb.node.text()});
}

// Uses the machine's own report. Returns nullopt if there is none.
std::optional<bool> waitsForFencing(const Machine &machine)
{
    if (const FenceDomain *domain = freshFact(machine, machine.fenceDomain))
        return domain->victimCount > 0 || domain->victimNow != 0;
    const PacemakerStatus *reportedState = freshFact(machine, machine.pacemaker);
    if (!reportedState || reportedState->answer.code != 0)
        return std::nullopt;
    return std::ranges::any_of(reportedState->nodes,
                               [](const PacemakerNode &entry) { return entry.unclean; });
}

// Prefers a reachable node that still waits for the fencing, else uses any reachable node.
Message describeFencingState(const Verb &verb, const ClusterSnapshot &snapshot)
{
    NodeName reportingNode;
    for (const Machine &machine : snapshot.machines) {
        const std::optional<bool> waits = waitsForFencing(machine);
        if (!waits || machine.name == verb.node)
            continue;
        if (*waits)
            return Message::tr(
                "The confirmation had no effect: %1 is still waiting for a node to be fenced",
                {machine.name.text()});
        reportingNode = machine.name;
    }
    return reportingNode.isEmpty()
        ? Message::tr("no node reports whether fencing of %1 is still pending", {verb.node.text()})
        : Message::tr("no fencing is pending on %1", {reportingNode.text()});
}

Message describeQuorumState(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QuorumState *quorum = freshFact(snapshot, node, &Machine::quorum);
    if (!quorum)
        return Message::tr("%1 does not report its quorum state", {node.text()});
    return message(quorum->quorate
                       ? QT_TRANSLATE_NOOP("Core", "%1 has quorum (votes: %2, required: %3)")
                       : QT_TRANSLATE_NOOP("Core", "%1 has no quorum (votes: %2, required: %3)"),
                   {node.text(), qint64(quorum->totalVotes), qint64(quorum->quorum)});
}

Message describeManagerState(const NodeName &node, std::optional<bool> runs,
                             const ClusterSnapshot &snapshot)
{
    return message(!runs ? QT_TRANSLATE_NOOP("Core", "no node reports whether %1 is running on %2")
                       : *runs ? QT_TRANSLATE_NOOP("Core", "%1 is active on %2")
                               : QT_TRANSLATE_NOOP("Core", "%1 is not active on %2"),
                   {kindOf(snapshot).words().haManager, node.text()});
}

Message describeRemainingGuests(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const RunningGuests *running = freshFact(snapshot, verb.node, &Machine::running);
    if (!running)
        return Message::tr("%1 does not report its guests", {verb.node.text()});
    if (running->ids.isEmpty())
        return Message::tr("no guests are running on %1", {verb.node.text()});
    const auto name = [&snapshot](int id) {
        return shortGuestName(id, guestWithId(id, snapshot).value_or(GuestView()).name);
    };
    return Message::tr("guests still running on %1: %2",
                       {verb.node.text(), listOf(running->ids, name)});
}

Message guest(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> guest = guestWithId(verb.vmid, snapshot);
    if (!guest && isIdFromGuestName(verb.vmid))
        return {}; // a group or a clone, which the action itself has verified
    const QString name = shortGuestName(verb.vmid, guest ? guest->name : VmName());
    const Expected<void> nowhere = guestRunsOnCondition(verb.vmid, {})(snapshot);
    if (!guest || (!nowhere && guest->hosts.isEmpty()))
        return Message::tr("the location of guest %1 is unknown", {name});
    if (!guest->service && guest->hosts.isEmpty())
        return Message::tr("guest %1 is not running on any node", {name});
    if (!guest->service)
        return Message::tr("guest %1 is running on %2",
                           {name, listOf(guest->hosts, &NodeName::text)});
    const QString service = word(*guest->service);
    if (guest->hosts.isEmpty())
        return Message::tr("guest %1 is not running on any node (HA service: %2)", {name, service});
    return Message::tr("guest %1 is running on %2 (HA service: %3)",
                       {name, listOf(guest->hosts, &NodeName::text), service});
}

Message describeGuestReplica(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const QString guest = QString::number(verb.vmid);
    for (const GuestReplication &job : replicationJobsOf(snapshot)) {
        if (job.guest != verb.vmid || (!verb.target.isEmpty() && job.target != verb.target))
            continue;
        const ReplicationJob graded = assessReplicationJob(job, snapshot);
        if (graded.state != ReplicaState::Current || !graded.age)
            return Message::tr("%1: %2", {guest, MessageList{graded.detail}});
        return Message::tr("the replica of guest %1 on %2 is %3 old",
                           {guest, job.target.text(), *graded.age});
    }
    return Message::tr("no node reports a replication job for guest %1", {guest});
}

Message describePausedJobs(const Verb &, const ClusterSnapshot &snapshot)
{
    QList<GuestReplication> jobs = replicationJobsOf(snapshot);
    jobs.removeIf([](const GuestReplication &job) { return !job.disabled; });
    return jobs.isEmpty()
        ? Message::tr("no node reports a paused replication job")
        : Message::tr("paused replication jobs: %1", {listOf(jobs, &GuestReplication::id)});
}

Message describePools(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const ZfsPools *pools = freshFact(snapshot, verb.node, &Machine::zfsPools);
    if (!pools)
        return Message::tr("%1 has not reported its pools yet", {verb.node.text()});
    const auto withHealth
        = [](const ZfsPool &pool) { return QStringLiteral("%1 (%2)").arg(pool.name, pool.health); };
    return Message::tr("last reading of the pools on %1: %2",
                       {verb.node.text(), listOf(*pools, withHealth)});
}

Message describeFrozenState(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> guest = guestWithId(verb.vmid, snapshot);
    if (!guest && isIdFromGuestName(verb.vmid))
        return {};
    const QString name = shortGuestName(verb.vmid, guest ? guest->name : VmName());
    if (!guest || !guest->service)
        return Message::tr("cannot determine whether guest %1 is frozen", {name});
    return guest->service->frozen ? Message::tr("guest %1 is frozen", {name})
                                  : Message::tr("guest %1 is not frozen", {name});
}

Message describeReplicaState(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const std::optional<DrbdResource> side = worstVolumeOn(snapshot, verb.node, verb.resource);
    if (!side)
        return Message::tr("the state of %1 on %2 is unknown",
                           {verb.resource.text(), verb.node.text()});
    return Message::tr("%1 on %2 is %3, %4, %5",
                       {verb.resource.text(), verb.node.text(), word(connectionOf(*side)),
                        word(side->role), word(side->disk)});
}

Message configVersionText(const Machine &machine, const QString &file)
{
    const QuorumState *quorum = freshFact(machine, machine.quorum);
    if (quorum && quorum->configVersion == 0) // a corosync.conf needs no config_version
        return Message::tr(
            "%1 has %2 of %3 votes",
            {machine.name.text(), qint64(quorum->totalVotes), qint64(quorum->expectedVotes)});
    return quorum
        ? Message::tr("%1 runs version %2 of %3",
                      {machine.name.text(), qint64(quorum->configVersion), file})
        : Message::tr("%1 does not report its running version of %2", {machine.name.text(), file});
}

// Joins the results of an action that changes several things. Empty if there are none.
Message joinResultTexts(const QList<Message> &resultTexts)
{
    Message all;
    for (const Message &part : resultTexts) {
        if (all.isEmpty())
            all = part;
        else if (!part.isEmpty())
            all = Message::tr("%1; %2", {MessageList{all}, MessageList{part}});
    }
    return all;
}

Message describeConfigVersions(const Verb &, const ClusterSnapshot &snapshot)
{
    QList<Message> all;
    for (const NodeName &node : nodesOf(snapshot))
        all << configVersionText(snapshot.machines.value(node),
                                 kindOf(snapshot).words().configuration);
    return joinResultTexts(all);
}

// A verb without a node applies to both nodes.
Message describeVoteState(const Verb &verb, const ClusterSnapshot &snapshot)
{
    QList<Message> all;
    for (const NodeName &node : nodesOf(snapshot)) {
        if (verb.node.isEmpty() || node == verb.node)
            all << describeQuorumState(node, snapshot);
    }
    return joinResultTexts(all);
}

using ResultDescriber = Message (*)(const Verb &verb, const ClusterSnapshot &snapshot);

template <ResultDescriber describeResult>
Message describeForPeer(const Verb &verb, const ClusterSnapshot &snapshot)
{
    Verb other = verb;
    other.node = peerOf(snapshot, verb.node);
    return other.node.isEmpty() ? Message() : describeResult(other, snapshot);
}

Message describeHaManager(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return describeManagerState(verb.node, hasHaManager(verb.node, snapshot), snapshot);
}

// The manager does not start if it has nothing to run. On a stack without a fence domain, it comes
// back by itself.
Message describeRestartedHaManager(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool starts = kindOf(snapshot).hasFenceDomain()
        && (!snapshot.configuration || snapshot.configuration->haManager);
    return starts ? describeHaManager(verb, snapshot) : Message();
}

Message describeArmedState(const Verb &, const ClusterSnapshot &snapshot)
{
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    if (!ha || !ha->managerResponds)
        return Message::tr("no node reports whether HA is armed");
    return ha->disarmed ? disarmedText(snapshot) : armedText(snapshot);
}

// Lists the decisions that remain after a repair.
Message describeRepairNotices(const Verb &, const ClusterSnapshot &snapshot)
{
    QList<Message> headlines;
    for (const Problem &notice : repairNotices(snapshot))
        headlines << notice.title;
    return joinResultTexts(headlines);
}

Message describeOpenDecisions(const Verb &verb, const ClusterSnapshot &snapshot)
{
    if (reportsOfFact(snapshot, &Machine::repairRecords).empty())
        return Message::tr("the repair records could not be read");
    const Message open = describeRepairNotices(verb, snapshot);
    return open.isEmpty() ? Message::tr("no other action is required") : open;
}

Message describeGuestIfAny(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return verb.vmid > 0 ? guest(verb, snapshot) : Message();
}

QList<ResultDescriber> resultDescribersFor(VerbKind kind)
{
    switch (entryOf(kind).afterwards) {
    case Afterwards::MemberAndPower:
        return {describeMembership, describePowerState};
    case Afterwards::Power:
        return {describePowerState};
    case Afterwards::BothPowers:
        return {describePowerState, describeForPeer<describePowerState>};
    case Afterwards::Member:
        return {describeMembership};
    case Afterwards::MemberAndGuests:
        return {describeMembership, describeRemainingGuests};
    case Afterwards::MemberAndManager:
        return {describeMembership, describeRestartedHaManager};
    case Afterwards::Guests:
        return {describeRemainingGuests};
    case Afterwards::Manager:
        return {describeHaManager};
    case Afterwards::Guest:
        return {guest};
    case Afterwards::Replica:
        return {describeGuestReplica};
    case Afterwards::NewerWrites:
        return {describePausedJobs};
    case Afterwards::Pools:
        return {describePools};
    case Afterwards::GuestAndFrozen:
        return {guest, describeFrozenState};
    case Afterwards::Versions:
        return {describeConfigVersions};
    case Afterwards::Fencing:
        return {describeFencingState};
    case Afterwards::Votes:
        return {describeVoteState};
    case Afterwards::Copies:
        return {describeReplicaState, describeForPeer<describeReplicaState>, describeRepairNotices};
    case Afterwards::SavedCopies:
        return {describeGuestIfAny, describeOpenDecisions};
    case Afterwards::Armed:
        return {describeArmedState};
    case Afterwards::BothInService:
        return {describeMembership, describeForPeer<describeMembership>};
    }
    return {};
}
} // namespace

Message describeStateAfterAction(const Verb &verb, const ClusterSnapshot &snapshot)
{
    QList<Message> resultTexts;
    for (const ResultDescriber describeResult : resultDescribersFor(verb.kind))
        resultTexts << describeResult(verb, snapshot);
    const Message all = joinResultTexts(resultTexts);
    return all.isEmpty() ? Message::tr("Check the result on the cluster") : all;
}

Message resultOf(const Verb &verb, const ClusterSnapshot &snapshot)
{
    if (verb.kind == VerbKind::UpdateNodes) // its last steps have verified this
        return Message::tr("Both nodes are updated and in service");
    QList<Message> resultTexts;
    for (const ResultDescriber describeResult : resultDescribersFor(verb.kind)) {
        if (describeResult == describePools) // read once a minute, so older than the last step
            continue;
        const Message seen = describeResult(verb, snapshot);
        // An HA manager is not reported if it has no service, or after the last one has stopped. In
        // that case, the action checked its init script before it completed.
        const bool silent
            = (describeResult == describeHaManager || describeResult == describeRestartedHaManager)
            && !hasHaManager(verb.node, snapshot) && !seen.isEmpty();
        if (describeResult != describePowerState
            && describeResult != describeForPeer<describePowerState>)
            resultTexts << (silent ? describeManagerState(verb.node, verb.kind != VerbKind::StopHa,
                                                          snapshot)
                                   : seen);
    }
    return joinResultTexts(resultTexts);
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/quorumplans.h"

#include "core/action/node/nodedraft.h"
#include "core/action/node/overrideplan.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/health/forcedquorum.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto voteChangeTimeout = 60s;
constexpr auto forcedQuorumRule = "rule 5";

Condition corosyncStateCondition(const NodeName &node, bool (*holdsIn)(const Machine &),
                                 Message otherwise)
{
    const auto isSeen = [node, holdsIn](const ClusterSnapshot &now) {
        const Machine &machine = machineOf(now, node);
        return freshFact(machine, machine.corosync) && freshFact(machine, machine.configuration)
            && holdsIn(machine);
    };
    return conditionFrom(isSeen, std::move(otherwise));
}

// corosync adds the QDevice's votes back to any lower number of expected votes. corosync-qdevice
// exits if it has no vote, so it is stopped first; otherwise systemd would keep restarting it.
std::vector<Step> qdeviceRemovalSteps(const NodeName &node)
{
    const Step stop
        = commandStep({.title = Message::tr("Stop corosync-qdevice on %1", {node.text()}),
                       .copies = CopyEffects::none(),
                       .timeout = voteChangeTimeout,
                       .pointOfNoReturn = true},
                      node, {u"systemctl"_s, {u"stop"_s, u"corosync-qdevice"_s}},
                      corosyncStateCondition(
                          node, isQdeviceStopped,
                          Message::tr("corosync-qdevice is still running on %1", {node.text()})));
    const Step removeVote = commandStep(
        {.title = Message::tr("Remove the QDevice vote from the running configuration"),
         .copies = CopyEffects::none()},
        node, {u"corosync-cmapctl"_s, {u"-s"_s, u"quorum.device.votes"_s, u"u32"_s, u"0"_s}});
    return {stop, requireReply(removeVote)};
}

Step reloadVotesStep(const NodeName &node)
{
    const auto isNotForced = [](const Machine &machine) { return !isQuorumForced(machine); };
    return commandStep(
        {.title = Message::tr("Reload the votes from corosync.conf"),
         .copies = CopyEffects::none(),
         .timeout = voteChangeTimeout,
         .pointOfNoReturn = true},
        node, {u"corosync-cfgtool"_s, {u"-R"_s}},
        corosyncStateCondition(node, isNotForced,
                               Message::tr("Quorum is still forced on %1", {node.text()})));
}

Step startQdeviceStep(const NodeName &node)
{
    const auto isRunning = [](const Machine &machine) { return !isQdeviceStopped(machine); };
    return commandStep(
        {.title = Message::tr("Start corosync-qdevice on %1", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = voteChangeTimeout},
        node, {u"systemctl"_s, {u"restart"_s, u"corosync-qdevice"_s}},
        corosyncStateCondition(
            node, isRunning,
            Message::tr("corosync-qdevice is not running on %1, so the node has no QDevice vote",
                        {node.text()})));
}

// corosync-qdevice cannot start before the reload, so even a reachable quorum server leaves a gap.
void reportQuorumLoss(NodeDraft &draft, bool hasQdevice)
{
    const ClusterKind &kind = kindOf(draft.snapshot);
    const QList<Argument> args{draft.node().text(), otherNodesText(draft.node(), draft.snapshot)};
    draft.find(Severity::Error, "votes.lost",
               hasQdevice
                   ? Message::tr("%1 will lose quorum until the quorum server votes for it or %2 "
                                 "rejoins. To avoid this, restore the votes after %2 has rejoined",
                                 args)
                   : Message::tr("%1 will lose quorum until %2 rejoins. corosync restores the "
                                 "votes by itself when %2 rejoins",
                                 args));
    draft.requireTypedName(draft.node().text(), true);
    QList<GuestView> stopped = guestsOn(draft.node(), draft.snapshot);
    stopped.removeIf(
        [&](const GuestView &guest) { return !kind.stopsWithoutQuorum(guest, draft.snapshot); });
    if (!stopped.isEmpty())
        draft.warn("votes.stops", kind.withoutQuorum(draft.node()).text);
    expectStop(draft.plan, stopped, StoppedUntil::ClusterStarts);
    for (GuestChange &change : draft.plan.changes.guests)
        change.uncertain = hasQdevice;
    draft.plan.changes.othersUnpredicted = true;
}

void checkConfVersionLoaded(NodeDraft &draft, const QuorumState &quorum, const ClusterConfig &file)
{
    if (quorum.configVersion > 0 && file.version && *file.version != quint32(quorum.configVersion))
        draft.block(
            "votes.drift",
            Message::tr(
                "%1 has loaded version %2 of corosync.conf, but the file on disk is version %3",
                {draft.node().text(), qint64(quorum.configVersion), qint64(*file.version)}));
}
} // namespace

ActionPlan planForceQuorum(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planLowerVotes(verb, snapshot);
    if (plan.blocked())
        return plan;
    const QList<Argument> names{verb.node.text(), otherNodesText(verb.node, snapshot)};
    note(plan, "votes.temporary",
         Message::tr("Quorum stays forced until %2 rejoins, you restore the votes, or corosync is "
                     "reloaded or restarted on %1",
                     names),
         forcedQuorumRule);
    if (quorumNodeOf(snapshot))
        warn(plan, "votes.quorumNode",
             Message::tr("If %2 starts and reaches only the quorum server, it will have quorum too "
                         "and run the same guests as %1",
                         names),
             forcedQuorumRule);
    if (!snapshot.configuration || !snapshot.configuration->quorumServer)
        return plan;
    warn(plan, "votes.qdevice",
         Message::tr("%1 will stop using the quorum server. If %2 starts and reaches only the "
                     "quorum server, both nodes will have quorum and run the same guests. Restore "
                     "the votes on %1 after %2 has rejoined",
                     names),
         forcedQuorumRule);
    const std::vector<Step> removal = qdeviceRemovalSteps(verb.node);
    plan.steps.insert(plan.steps.end() - 1, removal.cbegin(), removal.cend());
    return plan;
}

ActionPlan planRestoreVotes(const Verb &verb, const ClusterSnapshot &snapshot)
{
    NodeDraft draft{
        {verb, snapshot,
         nodePlan(verb, snapshot, QT_TRANSLATE_NOOP("Core", "Restore the votes on %1"))}};
    if (draft.plan.blocked())
        return draft.plan;
    draft.rule = forcedQuorumRule;
    draft.requireOneClick();
    draft.plan.needs = UserRole::Administrator;
    draft.plan.changes.failoverUnpredicted = true;
    const Machine &node = machineOf(snapshot, verb.node);
    const QuorumState *quorum = freshFact(node, node.quorum);
    const ClusterConfig *file = freshFact(node, node.configuration);
    if (!quorum || !file) {
        draft.block("votes.unknown",
                    Message::tr("%1 does not report its votes", {verb.node.text()}));
        return draft.finishPlan();
    }
    const bool isForced = isQuorumForced(node);
    const bool startsQdevice = isQdeviceStopped(node);
    if (!isForced && !startsQdevice)
        draft.block("votes.normal", Message::tr("Quorum is not forced on %1", {verb.node.text()}));
    checkConfVersionLoaded(draft, *quorum, *file);
    if (isForced && !file->twoNode)
        reportQuorumLoss(draft, startsQdevice);
    draft.plan.changes.recovers = !quorum->quorate; // the quorum server may vote for the node
    // Once the other node has joined, the reload changes nothing that a probe can see.
    draft.add(isForced ? reloadVotesStep(verb.node) : requireReply(reloadVotesStep(verb.node)));
    if (startsQdevice)
        draft.add(startQdeviceStep(verb.node));
    return draft.finishPlan();
}
} // namespace Core

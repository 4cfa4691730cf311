// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/rejoinsteps.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/action/node/resyncstep.h"
#include "core/model/health/missedactivation.h"
#include "core/stack/pve3/clusterconffile.h"
#include "core/stack/pve3/servicesteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto initScriptTimeout = 120s;

SafeState rejoinedSafeState(const NodeName &node)
{
    return {.text = Message::tr("%1 has rejoined the cluster", {node.text()}),
            .command = u"binomectl node CLUSTER join "_s + node.text(),
            .verb = Verb{.kind = VerbKind::JoinCluster, .node = node}};
}

Condition noHaGuestCondition(const NodeName &node)
{
    return [node](const ClusterSnapshot &now) -> Expected<void> {
        const RunningGuests *running = freshFact(now, node, &Machine::running);
        if (!running || !now.configuration)
            return undeterminedError(
                Message::tr("%1 has not reported its running guests", {node.text()}));
        for (const HaGuest &guest : now.configuration->haGuests) {
            if (running->ids.contains(guest.vmid))
                return refused(Message::tr("Restarting the cluster services on %1 would stop HA "
                                           "guest %2. Shut down that guest first",
                                           {node.text(), QString::number(guest.vmid)}));
        }
        return {};
    };
}

// An rgmanager that waits for quorum is invisible to clustat, but keeps cman from stopping.
Step stopWaitingRgmanagerStep(const NodeName &node)
{
    return onlyIf(noHaGuestCondition(node),
                  commandStep({.title = Message::tr("Stop rgmanager on %1", {node.text()}),
                               .copies = CopyEffects::none(),
                               .timeout = initScriptTimeout,
                               .pointOfNoReturn = true},
                              node,
                              {.program = u"service"_s,
                               .arguments = {u"rgmanager"_s, u"stop"_s},
                               .timeout = initScriptTimeout}));
}

// "join" ends the init script before qdiskd and fenced, so the node cannot fence its peer.
Step fetchVersionStep(const NodeName &node, int version)
{
    Step step
        = commandStep({.title = Message::tr("Start cman on %1 to fetch version %2 of cluster.conf",
                                            {node.text(), qint64(version)}),
                       .copies = CopyEffects::none(),
                       .timeout = initScriptTimeout,
                       .pointOfNoReturn = true},
                      node,
                      {.program = u"service"_s,
                       .arguments = {u"cman"_s, u"start"_s, u"join"_s},
                       .timeout = initScriptTimeout});
    step.verify = [node, version](Shell &shell) {
        return retryUntilTimeout(shell,
                                 [&] { return checkRunningConfVersion(shell, node, version); });
    };
    return step;
}

// The steps that fetch the new file and stop cman again. Empty if the node missed no activation.
std::vector<Step> stepsBeforeSecondStart(NodeDraft &draft, bool inDomain)
{
    const NodeName &node = draft.node();
    if (const std::optional<int> version = missedVersion(node, draft.snapshot))
        return {fetchVersionStep(node, *version), stopCmanStep(node, draft.survivor)};
    if (!isHalfJoined(node, draft.snapshot))
        return {};
    checkVotes(draft.plan, node, draft.snapshot);
    if (const Expected<void> empty = noHaGuestCondition(node)(draft.snapshot); !empty)
        draft.block("node.rejoin.guests", empty.error().what);
    std::vector<Step> steps{stopWaitingRgmanagerStep(node)};
    if (inDomain)
        steps.push_back(leaveDomainStep(node, draft.survivor));
    steps.push_back(stopCmanStep(node, draft.survivor));
    return steps;
}

// The peer lists a booting node before this console reaches it, and the two nodes are not polled at
// the same moment, so one snapshot proves nothing.
Expected<void> checkFullyJoined(Shell &shell, const NodeName &node)
{
    constexpr int maxJoinPolls = 30;
    SnapshotPtr now = shell.latestSnapshot();
    for (int poll = 0; poll < maxJoinPolls; ++poll) {
        const QuorumState *quorum = freshFact(*now, node, &Machine::quorum);
        if ((quorum && quorum->memberCount != 1) || !shell.sleepFor(1s))
            break;
        now = shell.freshSnapshot();
    }
    if (isHalfJoined(node, *now))
        return conditionNotMetError(halfJoinedAdvice(node, *now));
    return {};
}
} // namespace

void addJoinSteps(NodeDraft &draft)
{
    const NodeName &node = draft.node();
    const bool inDomain
        = fenceDomainCondition(draft.survivor, node, true)(draft.snapshot).has_value();
    std::vector<Step> steps = stepsBeforeSecondStart(draft, inDomain);
    const bool restarts = !steps.empty();
    if (restarts)
        draft.note(
            "node.rejoin",
            Message::tr("%1 needs a second start of cman to join with the current cluster.conf",
                        {node.text()}));
    if (restarts || !draft.isMember())
        steps.push_back(startCmanStep(node, draft.survivor));
    if (restarts || !inDomain)
        steps.push_back(joinDomainStep(node, draft.survivor));
    for (Step &step : steps)
        step.info.safeState = rejoinedSafeState(node);
    draft.add(std::move(steps));
}

void addResyncWait(NodeDraft &draft)
{
    const Machine &peer = machineOf(draft.snapshot, draft.survivor);
    if (peer.drbd.value || peer.providers.isEmpty() || peer.providers.contains(u"drbd8"))
        draft.add(awaitReplicationStep(draft.node(), draft.survivor));
}

Step withHalfJoinCheck(Step step, const NodeName &node)
{
    step.verify = [node, isBack = step.verify](Shell &shell) {
        return isBack(shell).and_then([&] { return checkFullyJoined(shell, node); });
    };
    return step;
}
} // namespace Core

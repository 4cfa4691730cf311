// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/endstatecheck.h"

#include "core/action/steps/steps.h"
#include "core/action/verbs/endstatetext.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/guestoutages.h"
#include "core/model/health/secondinstance.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto pollInterval = 1s;
// Probes return at different moments, and the free memory may be 5 s old.
constexpr int pollsUntilSettled = 7;
constexpr qsizetype maxNamedDifferences = 5;

// Whether HA can still be expected to get the guest running.
bool mayStillStart(const GuestView &guest, const GuestEndState &expected,
                   const ClusterSnapshot &snapshot)
{
    if (expected.runs != Presence::Present || !guest.highlyAvailable)
        return false;
    if (!guest.movingTo.isEmpty())
        return true;
    if (!guest.hosts.isEmpty()) // the guest stays recorded on a lost node until that node is fenced
        return guest.service && guest.service->state != ServiceState::Started;
    if (!expected.change && !expected.on.isEmpty()) // the plan should not have affected this guest
        return false;
    if (guest.service
        && (guest.service->state == ServiceState::Failed
            || guest.service->state == ServiceState::Disabled))
        return false;
    return std::ranges::any_of(nodesOf(snapshot), [&](const NodeName &node) {
        return isListedAsMember(node, snapshot)
            && kindOf(snapshot).recovery(guest, node, snapshot).fate != Fate::StaysDown;
    });
}

Message currentLocationText(const GuestView &guest)
{
    if (isInService(guest))
        return Message::tr("on %1", {listOf(guest.hosts, &NodeName::text)});
    if (!guest.hosts.isEmpty() || (guest.service && guest.service->state == ServiceState::Failed))
        return Message::tr("failed");
    return guest.state == GuestState::Stopped ? Message::tr("stopped")
                                              : Message::tr("in an unknown state");
}

bool isAsExpected(const GuestView &guest, const GuestEndState &expected)
{
    if (expected.runs == Presence::Present && expected.change && !isInService(guest))
        return false;
    if (expected.runs == Presence::Present)
        return expected.on.isEmpty() ? guest.hosts.size() == 1 : guest.hosts == QList{expected.on};
    return expected.runs == Presence::Unpredicted || !expected.change || guest.hosts.isEmpty();
}

// Applies to every guest, also to one whose location is not predicted.
EndStateDifference secondInstanceOf(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const QString name = longGuestName(guest.id, guest.name);
    if (runsTwice(guest))
        return {Message::tr("%1 is running on several nodes: %2",
                            {name, listOf(guest.hosts, &NodeName::text)})};
    if (guest.mayRunTwice)
        return {.text
                = Message::tr("%1: %2", {name, MessageList{mayRunTwiceReason(guest, snapshot)}}),
                .pending = true};
    if (guest.hosts.isEmpty() || !guest.service || guest.service->state != ServiceState::Starting)
        return {};
    const NodeName target = guest.service->owner.value_or(NodeName());
    if (!snapshot.machines.contains(target) || guest.hosts.contains(target))
        return {};
    return {.text = Message::tr("%1 is starting on %2 while it runs on %3",
                                {name, target.text(), guest.hosts.first().text()}),
            .pending = true};
}

void compareGuests(QList<EndStateDifference> &found, const EndState &expected,
                   const ClusterSnapshot &snapshot)
{
    const QList<GuestView> guests = guestsOf(snapshot);
    QList<int> reported;
    for (const GuestView &guest : guests) {
        const EndStateDifference second = secondInstanceOf(guest, snapshot);
        if (second.text.isEmpty() || expected.alreadyDoubled.contains(guest.id))
            continue;
        found << second;
        reported << guest.id;
    }
    for (const GuestEndState &candidate : expected.guests) {
        const GuestView *seen = firstWith(guests, &GuestView::id, candidate.id);
        const GuestView guest = seen ? *seen : GuestView{.id = candidate.id};
        if (!isAsExpected(guest, candidate) && !reported.contains(candidate.id))
            found.append({Message::tr("%1 is %2 instead of %3",
                                      {candidate.name, MessageList{currentLocationText(guest)},
                                       MessageList{locationText(candidate)}}),
                          mayStillStart(guest, candidate, snapshot)});
    }
}

void compareMembers(QList<EndStateDifference> &found, const EndState &expected,
                    const ClusterSnapshot &snapshot)
{
    for (const NodeEndState &node : expected.nodes) {
        const bool isMember = isListedAsMember(node.name, snapshot);
        const Machine &machine = machineOf(snapshot, node.name);
        if (node.member == Presence::Present && !isMember)
            found.append({Message::tr("%1 is not listed as a member", {node.name.text()})});
        // A node stays listed until its token expires.
        else if (node.change == NodeChange::Leaves && isMember)
            found.append({Message::tr("%1 is still a member", {node.name.text()}),
                          !isMachineReachable(machine)});
        // The node may have failed again.
        else if (node.change == NodeChange::Joins && !isMachineReachable(machine))
            found.append(
                {Message::tr("%1 has joined the cluster, but is unreachable", {node.name.text()}),
                 !isConfirmedOff(machine, snapshot)});
    }
}

void compareVotes(QList<EndStateDifference> &found, const EndState &expected,
                  const ClusterSnapshot &snapshot)
{
    if (expected.voter.isEmpty())
        return;
    QList<NodeName> voters{expected.voter};
    // Each node gets the QDevice vote through its own daemon.
    for (const NodeEndState &node : expected.nodes) {
        if (node.change == NodeChange::Joins && freshFact(snapshot, node.name, &Machine::corosync))
            voters << node.name;
    }
    for (const NodeName &voter : std::as_const(voters)) {
        const QuorumState *quorum = freshFact(snapshot, voter, &Machine::quorum);
        if (!quorum)
            found.append({Message::tr("%1 does not report its votes", {voter.text()})});
        else if (quorum->totalVotes < expected.votes.left)
            found.append({Message::tr(
                "the vote count on %1 is %2 instead of %3",
                {voter.text(), qint64(quorum->totalVotes), qint64(expected.votes.left)})});
    }
}

// A repair also saves the copy of a guest that was already stopped, which then counts as waiting.
bool onlyWaitsForSavedCopies(const Problems &problems)
{
    return std::ranges::all_of(problems, [&problems](const Problem &problem) {
        return problem.verdict != VerdictKind::Service
            || rootCauseOf(problem, problems).kind == ProblemKind::SavedCopy;
    });
}

// A verdict that was not good before may have causes that are unrelated to the plan.
void compareVerdicts(QList<EndStateDifference> &found, const EndState &expected,
                     const ClusterSnapshot &snapshot)
{
    const Health now = healthOnFreshFacts(snapshot);
    const auto compare = [&found](const VerdictEndState &verdict, const Verdict &actual,
                                  const Message &name, VerdictState tolerated) {
        const bool staysGood = verdict.before.state == VerdictState::Ok && verdict.after
            && verdict.after->state == VerdictState::Ok;
        if (!staysGood || verdict.isEventual || rank(actual.state) <= rank(tolerated))
            return;
        Message text = actual.headline;
        if (actual.state == VerdictState::Unknown && !actual.reason.isEmpty())
            text = Message::tr("%1 (%2)", {MessageList{text}, MessageList{actual.reason}});
        found.append({Message::tr("%1: %2", {MessageList{name}, MessageList{text}})});
    };
    // Some facts are expected to be missing while a node leaves or boots. The Failover verdict also
    // needs probes that are suspended during an action.
    const bool changesNode = std::ranges::any_of(
        expected.nodes, [](const NodeEndState &node) { return node.change.has_value(); });
    const VerdictState atWorst = changesNode ? VerdictState::Unknown : VerdictState::Ok;
    if (!onlyWaitsForSavedCopies(now.problems))
        compare(expected.service, now.service, Message::tr("Service"), atWorst);
    compare(expected.data, now.data, Message::tr("Data"), atWorst);
    compare(expected.failover, now.nextFailure, Message::tr("Failover"), VerdictState::Unknown);
}
} // namespace

EndStateDifference differenceFrom(const EndState &expected, const ClusterSnapshot &snapshot)
{
    QList<EndStateDifference> found;
    compareGuests(found, expected, snapshot);
    compareMembers(found, expected, snapshot);
    compareVotes(found, expected, snapshot);
    if (found.isEmpty()) // otherwise the verdicts would repeat the same cause
        compareVerdicts(found, expected, snapshot);
    if (found.isEmpty())
        return {};
    EndStateDifference all{found.first().text,
                           std::ranges::all_of(found, &EndStateDifference::pending)};
    const auto append = [&all](const Message &clause) {
        all.text = Message::tr("%1; %2", {MessageList{all.text}, MessageList{clause}});
    };
    for (const EndStateDifference &next : found.mid(1, maxNamedDifferences - 1))
        append(next.text);
    if (found.size() > maxNamedDifferences)
        append(message(QT_TRANSLATE_N_NOOP("Core", "%n more difference(s)"), {},
                       int(found.size() - maxNamedDifferences)));
    return all;
}

Expected<void> awaitEndState(Shell &shell, const EndState &expected)
{
    Message previous;
    for (int settledPolls = 0;;) {
        const SnapshotPtr now = shell.freshSnapshot();
        // An empty snapshot means that the wait was stopped or timed out.
        const EndStateDifference difference = now->machines.isEmpty() && !previous.isEmpty()
            ? EndStateDifference{previous}
            : differenceFrom(expected, *now);
        if (difference.text.isEmpty())
            return {};
        if (!(difference.text == previous))
            shell.reportProgress(
                {Message::tr("Waiting for the predicted state: %1", {MessageList{difference.text}}),
                 {}});
        previous = difference.text;
        settledPolls = difference.pending ? 0 : settledPolls + 1;
        if (settledPolls >= pollsUntilSettled || !shell.sleepFor(pollInterval))
            return conditionNotMetError(
                Message::tr("All steps ran, but the cluster is not in the predicted state: %1",
                            {MessageList{difference.text}}));
    }
}

Expected<void> awaitSingleInstances(Shell &shell, const ClusterSnapshot &before)
{
    EndState expected;
    expected.alreadyDoubled = duplicateGuestIds(guestsOf(before));
    return awaitEndState(shell, expected);
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/endstate.h"

#include "core/action/verbs/eventualfailover.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/resourceterms.h"
#include "core/model/health/secondinstance.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
std::optional<std::chrono::milliseconds> zeroAge(const EvidenceRef & /*proof*/)
{
    return std::chrono::milliseconds(0);
}

// Whether HA is already acting on the guest, independently of the plan.
bool isInTransition(const GuestView &guest)
{
    if (guest.hosts.size() > 1 || !guest.movingTo.isEmpty() || guest.ownerLost || guest.mayRunTwice)
        return true;
    if (!guest.service)
        return false;
    return guest.hosts.isEmpty() ? shouldRun(guest) : guest.service->state != ServiceState::Started;
}

bool hasUnpredictedGuest(const EndState &end)
{
    return firstWith(end.guests, &GuestEndState::runs, Presence::Unpredicted) != nullptr;
}

// A fault that the failure model does not cover, such as a cluster link that is down.
bool hasFailoverFault(const Health &health)
{
    return std::ranges::any_of(health.problems, [](const Problem &problem) {
        return isCheckResult(problem.kind) && problem.verdict == VerdictKind::Failover;
    });
}

class EndStatePredictor
{
public:
    EndStatePredictor(const ActionPlan &plan, const ClusterSnapshot &snapshot)
        : m_changes(plan.changes), m_verb(plan.verb.value_or(Verb{.kind = VerbKind::Identify})),
          m_snapshot(snapshot), m_guests(guestsOf(snapshot))
    {
    }

    EndState predict() const
    {
        EndState end;
        end.alreadyDoubled = duplicateGuestIds(m_guests);
        for (const GuestView &guest : m_guests)
            end.guests << guestState(guest);
        for (const NodeName &node : nodesOf(m_snapshot))
            end.nodes << nodeState(node);
        countVotes(end);
        const Health now = healthOnFreshFacts(m_snapshot);
        end.service = {now.service, service(end, now.service)};
        end.data = {now.data, data(now.data)};
        end.failover = {now.nextFailure, failover(end, now.nextFailure)};
        if (!end.failover.after) {
            end.failover.after = eventualFailover({m_verb, m_changes, withMemoryAfterMoves(end),
                                                   guestsAtEndState(end), now.nextFailure});
            end.failover.isEventual = true;
        }
        if (end.failover.after->state == VerdictState::Ok && hasFailoverFault(now)
            && !m_changes.configuration)
            end.failover.after = now.nextFailure;
        return end;
    }

private:
    bool affectsSubject(Afterwards subject) const
    {
        return entryOf(m_verb.kind).afterwards == subject;
    }
    bool changesReplication() const
    {
        return m_changes.dataUnpredicted || affectsSubject(Afterwards::Copies)
            || affectsSubject(Afterwards::SavedCopies) || affectsSubject(Afterwards::Replica)
            || affectsSubject(Afterwards::NewerWrites);
    }
    bool changesHaRules() const { return entryOf(m_verb.kind).traits.changesHaRules; }
    NodeName nodeWithChange(NodeChange change) const { return m_changes.nodes.key(change); }
    bool nodeMayReturn() const
    {
        return !nodeWithChange(NodeChange::Joins).isEmpty()
            || !nodeWithChange(NodeChange::ServesAgain).isEmpty()
            || !nodeWithChange(NodeChange::Unpredicted).isEmpty();
    }

    GuestEndState guestState(const GuestView &guest) const;
    GuestEndState changedGuestState(GuestEndState end, const GuestView &guest) const;
    NodeEndState nodeState(const NodeName &node) const;
    void countVotes(EndState &end) const;
    QList<GuestView> guestsAtEndState(const EndState &end) const;
    std::optional<Verdict> service(const EndState &end, const Verdict &now) const;
    std::optional<Verdict> data(const Verdict &now) const;
    std::optional<Verdict> failover(const EndState &end, const Verdict &now) const;
    ClusterSnapshot withMemoryAfterMoves(const EndState &end) const;

    const PlannedChanges &m_changes;
    const Verb m_verb;
    const ClusterSnapshot &m_snapshot;
    const QList<GuestView> m_guests;
};

GuestEndState EndStatePredictor::guestState(const GuestView &guest) const
{
    GuestEndState end{
        .id = guest.id, .name = longGuestName(guest.id, guest.name), .before = guest.hosts};
    const bool haIsUnsettled
        = m_changes.othersUnpredicted || m_changes.recovers || !isAnyQuorate(m_snapshot);
    const bool bootsWithNode = guest.hosts.isEmpty() && guest.startsAtBoot && nodeMayReturn();
    if (m_changes.guests.contains(guest.id)) {
        end = changedGuestState(end, guest);
    } else if (isInTransition(guest) || (guest.highlyAvailable && haIsUnsettled) || bootsWithNode) {
        end.runs = Presence::Unpredicted;
    } else if (!guest.hosts.isEmpty()) {
        end.runs = Presence::Present;
        end.on = guest.hosts.first();
    } else if (guest.state == GuestState::Stopped) {
        end.runs = Presence::Absent;
    }
    // HA may move its guests back once a node, or its copy of the data, is usable again.
    if (guest.highlyAvailable && (nodeMayReturn() || changesReplication()))
        end.on = {};
    return end;
}

GuestEndState EndStatePredictor::changedGuestState(GuestEndState end, const GuestView &guest) const
{
    const GuestChange change = m_changes.guests.value(guest.id);
    end.change = change.kind;
    if (change.kind == GuestChangeKind::Unpredicted || change.uncertain)
        return end;
    if (change.kind != GuestChangeKind::Stops) {
        end.runs = Presence::Present;
        end.on = change.to;
        return end;
    }
    const bool mayStartAgain
        = nodeMayReturn() && (change.until == StoppedUntil::NodeReturns || guest.highlyAvailable);
    end.runs = mayStartAgain ? Presence::Unpredicted : Presence::Absent;
    return end;
}

NodeEndState EndStatePredictor::nodeState(const NodeName &node) const
{
    NodeEndState end{.name = node};
    if (m_changes.nodes.contains(node))
        end.change = m_changes.nodes.value(node);
    if (end.change == NodeChange::Joins || m_verb.kind == VerbKind::ColdStart)
        end.member = Presence::Present;
    else if (end.change == NodeChange::Leaves)
        end.member = Presence::Absent;
    else if (end.change != NodeChange::Unpredicted && !m_changes.recovers
             && isAnyQuorate(m_snapshot) && !reportsOfFact(m_snapshot, &Machine::members).empty())
        end.member = isListedAsMember(node, m_snapshot) ? Presence::Present : Presence::Absent;
    return end;
}

// An activation verifies the votes of the new configuration itself.
void EndStatePredictor::countVotes(EndState &end) const
{
    // Restored votes depend on whether the quorum server answers.
    if (m_changes.recovers || affectsSubject(Afterwards::Versions)
        || m_verb.kind == VerbKind::RestoreVotes
        || !nodeWithChange(NodeChange::Unpredicted).isEmpty())
        return;
    const NodeName joining = nodeWithChange(NodeChange::Joins);
    for (const NodeEndState &node : std::as_const(end.nodes)) {
        const Machine &machine = machineOf(m_snapshot, node.name);
        if (node.member != Presence::Present || node.change == NodeChange::Joins
            || !freshFact(machine, machine.quorum))
            continue;
        const std::optional<VotesLeft> votes
            = votesLeft(node.name, {.node = nodeWithChange(NodeChange::Leaves)}, m_snapshot);
        if (!votes)
            continue;
        end.voter = node.name;
        end.votes = *votes;
        if (!joining.isEmpty() && !isListedAsMember(joining, m_snapshot))
            end.votes.left += votesOf(joining, machine, m_snapshot);
        return;
    }
}

// A guest without a prediction keeps its current state.
QList<GuestView> EndStatePredictor::guestsAtEndState(const EndState &end) const
{
    QList<GuestView> guests = m_guests;
    for (qsizetype i = 0; i < guests.size(); ++i) {
        GuestView &guest = guests[i];
        const GuestEndState &after = end.guests[i];
        if (after.runs == Presence::Unpredicted || !after.change)
            continue;
        const GuestChange change = m_changes.guests.value(guest.id);
        const bool runs = after.runs == Presence::Present;
        guest.hosts.clear();
        if (runs)
            guest.hosts << (change.to.isEmpty() ? guest.home : change.to);
        guest.state = runs ? GuestState::Running : GuestState::Stopped;
        guest.ownerLost = false;
        if (!guest.service)
            continue;
        if (runs)
            guest.service->owner = guest.hosts.first();
        const ServiceState stopped
            = change.disabled ? ServiceState::Disabled : ServiceState::Stopped;
        guest.service->state = runs ? ServiceState::Started : stopped;
        guest.service->nativeState.clear();
        guest.stopRequested = guest.stopRequested && !runs;
    }
    return guests;
}

std::optional<Verdict> EndStatePredictor::service(const EndState &end, const Verdict &now) const
{
    if (changesHaRules() || m_verb.kind == VerbKind::DisarmHa || m_changes.recovers
        || m_changes.othersUnpredicted)
        return std::nullopt;
    const QuorumState *joining
        = freshFact(m_snapshot, nodeWithChange(NodeChange::Joins), &Machine::quorum);
    // The current verdict reflects the missing quorum, which the joining node will regain.
    if (joining && !joining->quorate)
        return std::nullopt;
    // Suspended I/O or a stopped clone may determine the verdict, and neither shows in the guests'
    // states.
    const Verdict ofGuests = guestsVerdict(m_guests, m_snapshot);
    if (now.state != VerdictState::Ok && !(ofGuests.headline == now.headline))
        return std::nullopt;
    for (auto it = m_changes.guests.cbegin(); it != m_changes.guests.cend(); ++it) {
        if (it->kind == GuestChangeKind::Stops && !it->disabled
            && !firstWith(m_guests, &GuestView::id, it.key()))
            return Verdict{VerdictState::Bad, Message::tr("Stopped on every node: %1", {it->name})};
    }
    // Their services are disabled, but they count until their saved copies are restored or dropped.
    if (const auto waiting
        = std::ranges::count(m_changes.guests, StoppedUntil::CopyDecision, &GuestChange::until))
        return Verdict{
            VerdictState::Bad,
            message(QT_TRANSLATE_N_NOOP("Core", "%n guest(s) not running"), {}, int(waiting))};
    if (hasUnpredictedGuest(end))
        return std::nullopt;
    if (m_changes.guests.isEmpty())
        return changesReplication() && now.state != VerdictState::Ok ? std::nullopt
                                                                     : std::optional(now);
    return guestsVerdict(guestsAtEndState(end), m_snapshot);
}

std::optional<Verdict> EndStatePredictor::data(const Verdict &now) const
{
    if (!now.applies)
        return now;
    const bool membersChange = std::ranges::any_of(m_changes.nodes, [](NodeChange change) {
        return change != NodeChange::StopsServing && change != NodeChange::ServesAgain;
    });
    // Replication jobs follow their guests, and Pacemaker runs DRBD as a resource.
    const bool followsHa
        = replicationOf(m_snapshot).isEmpty()
        || std::ranges::any_of(nodesOf(m_snapshot), [this](const NodeName &node) {
               return !kindOf(m_snapshot).fixedDrbdRoleReason(node, m_snapshot).isEmpty();
           });
    if (changesReplication() || membersChange || m_changes.recovers
        || (followsHa && m_changes != PlannedChanges{.configuration = m_changes.configuration}))
        return std::nullopt;
    return now;
}

ClusterSnapshot EndStatePredictor::withMemoryAfterMoves(const EndState &end) const
{
    ClusterSnapshot snapshot = m_snapshot;
    const auto files = reportsOfFact(m_snapshot, &Machine::guestStorage);
    const auto add = [&snapshot](const NodeName &node, qint64 bytes) {
        const auto machine = snapshot.machines.find(node);
        if (machine != snapshot.machines.end() && machine->capacity.value)
            machine->capacity.value->freeMemory.value += bytes;
    };
    const QList<GuestView> placed = guestsAtEndState(end);
    for (qsizetype i = 0; i < placed.size(); ++i) {
        const GuestEndState &guest = end.guests[i];
        if (!guest.change || files.empty())
            continue;
        const qint64 memory
            = files.front().reported.settings.value(guest.id).memory.value_or(Bytes()).value;
        add(guest.before.value(0), memory);
        add(placed[i].hosts.value(0), -memory);
    }
    return snapshot;
}

std::optional<Verdict> EndStatePredictor::failover(const EndState &end, const Verdict &now) const
{
    const auto warning = [](Message headline) {
        return Verdict{VerdictState::Warning, std::move(headline)};
    };
    if (m_changes.failover)
        return m_changes.failover;
    if (const NodeName node = nodeWithChange(NodeChange::Leaves); !node.isEmpty())
        return warning(Message::tr("%1 is not in the cluster", {node.text()}));
    if (const NodeName node = nodeWithChange(NodeChange::StopsServing); !node.isEmpty())
        return warning(Message::tr("No failover to %1", {node.text()}));
    if (m_verb.kind == VerbKind::DisarmHa)
        return warning(disarmedText(m_snapshot));
    if (nodeMayReturn() || changesReplication() || changesHaRules() || m_changes.recovers
        || m_changes.othersUnpredicted || m_changes.failoverUnpredicted)
        return std::nullopt;
    if (m_changes.guests.isEmpty()) // a fence device is not listed when it starts
        return m_verb.kind == VerbKind::EnableService ? std::nullopt : std::optional(now);
    // A move reverses the direction of a replication job, and HA may choose the node of a start.
    const bool isOpen = std::ranges::any_of(end.guests, [this](const GuestEndState &guest) {
        return guest.change && guest.runs == Presence::Present
            && (guest.on.isEmpty()
                || !localDisksOf(guest.id, guest.on, m_snapshot).replicated.isEmpty());
    });
    if (hasUnpredictedGuest(end) || isOpen)
        return std::nullopt;
    return failoverVerdictOf(withMemoryAfterMoves(end), guestsAtEndState(end));
}
} // namespace

EndState predictEndState(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    EndState end = EndStatePredictor(plan, snapshot).predict();
    end.resources = usesResourceTerms(snapshot);
    return end;
}

Health healthOnFreshFacts(const ClusterSnapshot &snapshot)
{
    return healthOf(snapshot, zeroAge);
}
} // namespace Core

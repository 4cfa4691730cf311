// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentconditions.h"

#include "core/incidents/membershipconditions.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/health/fitproblems.h"
#include "core/model/health/problem.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/votes.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
using namespace std::chrono_literals;
using Conditions = QList<IncidentCondition>;

constexpr auto warningConditionDelay = 60s;
constexpr auto voteReturnsWithin = 10s;
constexpr auto voteReturnsAfterBootWithin = 60s;
constexpr auto drbdReconnectsWithin = 15s;
constexpr auto haRetriesWithin = 5s;
constexpr auto guestRestartsWithin = 30s;
constexpr auto guestDrainsWithin = 5min;
constexpr auto guestMovesWithin = 60min;
constexpr auto failoverSettlesWithin = 30s;
constexpr auto sshReconnectsWithin = 30s;

QList<CauseEvidence> causeEvidenceFrom(const Message &text, const QList<EvidenceRef> &outputs)
{
    QList<CauseEvidence> evidence;
    for (qsizetype i = 0; i < std::min<qsizetype>(outputs.size(), 3); ++i)
        evidence << CauseEvidence{text, outputs[i]};
    return evidence;
}

IncidentCondition quorumServerCondition(const ClusterSnapshot &snapshot)
{
    const NodeName silent = unreachableQuorumServer(snapshot);
    IncidentCondition condition{.type = IncidentType::QuorumServerLost,
                                .severity = VerdictState::Warning};
    if (haveAllNodesJoined(snapshot))
        condition.delay = silent.isEmpty() ? voteReturnsWithin : 0s;
    else
        condition.delay = silent.isEmpty() ? voteReturnsAfterBootWithin : voteReturnsWithin;
    if (silent.isEmpty()) {
        condition.cause.text = Message::tr(
            "The quorum service stopped, or the nodes lost their connection to the quorum server");
    } else {
        condition.cause.text
            = Message::tr("The quorum server %1 is down or disconnected", {silent.text()});
        condition.cause.detail = CauseDetail::Specific;
    }
    for (const NodeFact<QuorumState> &node : reportsOfFact(snapshot, &Machine::quorum))
        condition.cause.evidence << CauseEvidence{
            Message::tr("%1 has no vote from the quorum server", {node.machine.name.text()}),
            node.evidence, u"votes"_s};
    return condition;
}

QString resourceNamesOf(const QList<Apart> &resources)
{
    QStringList names;
    for (const Apart &apart : resources)
        names << apart.resource.text();
    names.removeDuplicates(); // each volume of a resource is listed
    return names.join(u", "_s);
}

bool hasChangedOnBothSides(const Apart &apart)
{
    return std::ranges::count_if(apart.sides,
                                 [](const DisconnectedSide &side) {
                                     return side.changed.value_or(Bytes()) > Bytes();
                                 })
        > 1;
}

Message divergedDataSizesText(const QList<Apart> &split)
{
    MessageList amounts;
    for (const Apart &apart : split) {
        for (auto side = apart.sides.cbegin(); side != apart.sides.cend(); ++side) {
            if (side->changed)
                amounts << Message::tr("%1 of %2 on %3",
                                       {*side->changed, apart.volume.text(), side.key().text()});
        }
    }
    if (amounts.isEmpty())
        return Message::tr("A repair discards the changes of one node");
    return Message::tr("A repair discards the changes of one node. Changed: %1", {amounts});
}

IncidentCondition splitBrainCondition(const ClusterView &view)
{
    QList<Apart> split = view.apart;
    split.removeIf([](const Apart &apart) { return apart.kind != DisconnectCause::SplitBrain; });
    return {.type = IncidentType::SplitBrain,
            .subject = resourceNamesOf(split),
            .cause = {Message::tr("Both nodes changed the data while replication was interrupted"),
                      causeEvidenceFrom(split.first().reason, split.first().evidence)},
            .dataAtRisk = divergedDataSizesText(split),
            .losesData = std::ranges::any_of(split, hasChangedOnBothSides)};
}

// All resources count as one incident, because they share the link.
IncidentCondition replicationCondition(const Problem &problem, const ClusterView &view)
{
    IncidentCondition lost{.type = IncidentType::ReplicationLost,
                           .subject = problem.subject,
                           .severity = problem.state,
                           .delay = drbdReconnectsWithin,
                           .cause
                           = {problem.title, causeEvidenceFrom(problem.title, problem.evidence)}};
    if (problem.kind == ProblemKind::DiskLost) {
        lost.title = Message::tr("Disk of %1 lost", {problem.subject});
    } else {
        const Apart &first = view.apart.first();
        lost.subject = resourceNamesOf(view.apart);
        lost.mayBeSideEffect = true;
        lost.cause = {first.reason, causeEvidenceFrom(first.reason, first.evidence)};
        if (!problem.cause.isEmpty()) {
            lost.cause.text = problem.cause;
            lost.cause.detail = CauseDetail::Stated;
        }
    }
    return lost;
}

// HA stops a container to move it, and copying its disk can take minutes.
bool isBeingMoved(const GuestView &guest)
{
    return guest.service
        && (guest.service->state == ServiceState::Stopping
            || guest.service->state == ServiceState::Migrating);
}

void describeStoppedGuest(IncidentCondition &condition, const GuestView &guest,
                          const ClusterSnapshot &snapshot, const ConditionContext &context)
{
    const QString name = longGuestName(guest.id, guest.name);
    const QString &manager = kindOf(snapshot).words().haManager;
    condition.mayBeSideEffect = true;
    condition.delay
        = context.isDraining && guest.highlyAvailable ? guestDrainsWithin : guestRestartsWithin;
    if (isBeingMoved(guest) && haveAllNodesJoined(snapshot))
        condition.delay = guestMovesWithin;
    condition.cause.text = guest.highlyAvailable
        ? Message::tr("%1 stopped, and %2 did not restart it", {name, manager})
        : Message::tr("%1 is stopped, and is not under HA", {name});
}

IncidentCondition guestCondition(const Problem &problem, const GuestView &guest,
                                 const ClusterSnapshot &snapshot, const ConditionContext &context)
{
    const QString name = longGuestName(guest.id, guest.name);
    const QString &manager = kindOf(snapshot).words().haManager;
    IncidentCondition condition{.type = IncidentType::GuestFailure,
                                .subject = problem.subject,
                                .delay = haRetriesWithin,
                                .guest = guest.id,
                                .isHaGuest = guest.highlyAvailable};
    if (problem.kind == ProblemKind::RunsTwice) {
        condition.type = IncidentType::GuestRunsTwice;
        condition.delay = 0s;
        condition.cause.text
            = Message::tr("%1 was started on a second node while it was still running", {name});
        condition.dataAtRisk = Message::tr("Both instances wrote to the same disk");
    } else if (problem.kind == ProblemKind::GuestFailed) {
        condition.cause.text
            = Message::tr("%1 failed, and %2 could not recover it", {name, manager});
    } else if (problem.kind == ProblemKind::GuestDown) {
        describeStoppedGuest(condition, guest, snapshot, context);
    } else if (guest.state == GuestState::IoError) {
        condition.cause.text = Message::tr("A disk of %1 reported an error", {name});
    } else {
        condition.delay = guestRestartsWithin; // a snapshot or a backup pauses a guest briefly
        condition.cause.text = problem.title;
    }
    if (!problem.cause.isEmpty()) {
        condition.cause.text = problem.cause;
        condition.cause.detail = CauseDetail::Stated;
    }
    for (const EvidenceRef &output : guest.evidence)
        condition.cause.evidence << CauseEvidence{
            Message::tr("State of %1 according to %2", {name, output.machine.text()}), output,
            problem.subject};
    return condition;
}

IncidentCondition maintenanceCondition(const Problem &problem, const ClusterSnapshot &snapshot)
{
    EvidenceRef output;
    mostReliableHaStatus(snapshot, &output);
    const Message cause = problem.subject.isEmpty()
        ? Message::tr("HA was suspended for the whole cluster")
        : Message::tr("%1 was put in standby or maintenance mode", {problem.subject});
    return {.type = IncidentType::Maintenance,
            .subject = problem.subject,
            .severity = VerdictState::Warning,
            .cause = {cause, {{cause, output, u"maintenance"_s}}},
            .planned = true};
}

IncidentCondition unreachableCondition(const Problem &problem, const ClusterSnapshot &snapshot)
{
    IncidentCondition condition{
        .type = IncidentType::ClusterUnreachable,
        .delay = sshReconnectsWithin,
        .cause
        = {Message::tr("The monitoring computer could not reach any node. Either the cluster "
                       "was down, or the connection to it")}};
    if (problem.verdict == VerdictKind::Service) {
        condition.cause = {Message::tr("The BMCs reported that both nodes were powered off")};
        condition.title = problem.title;
        condition.delay = {};
    }
    for (const NodeName &name : nodesOf(snapshot)) {
        const std::optional<Error> &error = machineOf(snapshot, name).contact.error;
        const Message why = error ? error->what : Message::tr("unreachable");
        condition.cause.evidence << CauseEvidence{
            Message::tr("%1: %2", {name.text(), MessageList{why}}), {name, {}}};
    }
    return condition;
}

std::chrono::seconds alertDelayOf(const Problem &problem)
{
    if (const auto declared = problemTypeOf(problem.kind).traits.delay)
        return *declared;
    if (problem.state != VerdictState::Bad)
        return warningConditionDelay;
    return isFailoverProblem(problem.kind) ? failoverSettlesWithin : 0s;
}

// Handles every problem that has no specific rule, so that a new check raises alerts automatically.
IncidentCondition generalCondition(const Problem &problem)
{
    const bool isFailure = problem.kind == ProblemKind::GuestRestarted
        || problem.kind == ProblemKind::ResourceFailed;
    const bool isFailover
        = isFailoverProblem(problem.kind) && problem.state != VerdictState::Unknown;
    const Message &detail = problem.detail().isEmpty() ? problem.title : problem.detail();
    IncidentCondition condition{
        .type = isFailover ? IncidentType::FailoverNotReady : IncidentType::Problem,
        .subject = problem.subject,
        .severity = std::max(problem.state, VerdictState::Warning),
        .delay = alertDelayOf(problem),
        .cause = {detail, causeEvidenceFrom(problem.title, problem.evidence)},
        .guest = problem.remedy == VerbKind::Migrate ? 0 : problem.guest,
        .title = problem.title,
        .removesOnlyMargin
        = problem.verdict == VerdictKind::Failover && problem.state != VerdictState::Unknown,
        .isUnknown = problem.state == VerdictState::Unknown};
    if (problem.kind == ProblemKind::LoggedFault) // it continues the incident from the logs
        condition.since = problem.since.value_or(Since()).at;
    if (isFailure) {
        condition.type = IncidentType::GuestFailure;
        condition.title = {};
        condition.cause.text
            = Message::tr("%1: %2", {MessageList{problem.title}, MessageList{detail}});
    } else {
        condition.mayBeSideEffect
            = isFailover || condition.isUnknown || problem.kind == ProblemKind::ResourceStopped;
    }
    return condition;
}

// The user chose to freeze the guest, so this is a mode.
Conditions frozenGuestConditions(const Problem &problem, const ClusterView &view)
{
    for (const ProblemKind mode : {ProblemKind::ClusterMaintenance, ProblemKind::NodeMaintenance}) {
        if (firstWith(view.health.problems, &Problem::kind, mode))
            return {};
    }
    IncidentCondition condition = generalCondition(problem);
    condition.planned = true;
    return {condition};
}

Conditions conditionsOfProblem(const Problem &problem, const ClusterView &view,
                               const ConditionContext &context)
{
    using enum ProblemKind;
    const ClusterSnapshot &snapshot = *view.snapshot;
    switch (problem.kind) {
    case QuorumServerLost: {
        IncidentCondition condition = quorumServerCondition(snapshot);
        condition.subject = problem.subject;
        return {condition};
    }
    case SplitBrain:
        return {splitBrainCondition(view)};
    case Diverging:
    case DiskLost:
    case ReplicationInterrupted:
        return {replicationCondition(problem, view)};
    case GuestFailed:
    case RunsTwice:
    case GuestDown:
    case GuestPaused:
        return {guestCondition(problem, *guestOf(view, problem.guest), snapshot, context)};
    case NodeMaintenance:
    case ClusterMaintenance:
        return {maintenanceCondition(problem, snapshot)};
    case GuestFrozen:
        return frozenGuestConditions(problem, view);
    case ClusterUnreachable:
        return {unreachableCondition(problem, snapshot)};
    default:
        break;
    }
    const Conditions membership = membershipConditions(problem, view, context);
    return membership.isEmpty() ? Conditions{generalCondition(problem)} : membership;
}

// The severity of an incident follows from its effects on the service and the data.
void applyProblemEffects(IncidentCondition &condition, const Problem &problem,
                         const Problems &problems)
{
    if (isSettingProblem(problem) && problem.guest > 0)
        condition.guests << QString::number(problem.guest);
    else if (problem.guest > 0 && !isCheckResult(problem.kind)
             && problem.kind != ProblemKind::NoFailover) // its guest is the one to migrate
        condition.guests << problem.subject;
    for (const Problem &effect : problems) {
        const bool isEffect = effect.explainedBy == condition.problem
            || (!effect.needs.isEmpty() && &rootCauseOf(effect, problems) == &problem);
        if (!isEffect || effect.state == VerdictState::Unknown)
            continue;
        if (effect.verdict == VerdictKind::Service || effect.verdict == VerdictKind::Data)
            condition.severity = std::max(condition.severity, effect.state);
        // A storage may take its time to mount, but not while a guest is down for it.
        if (problem.kind == ProblemKind::StorageInactive)
            condition.delay = std::min(condition.delay, alertDelayOf(effect));
        if (effect.guest > 0 && !isCheckResult(effect.kind)
            && effect.kind != ProblemKind::NoFailover && !condition.guests.contains(effect.subject))
            condition.guests << effect.subject;
    }
}

Problems downDependentsIn(const Problems &problems)
{
    Problems dependents;
    for (const Problem &problem : problems) {
        if (problem.kind == ProblemKind::GuestDown && !problem.needs.isEmpty())
            dependents << problem;
    }
    return dependents;
}

QList<int> stoppedDependentsOf(const Problem &cause, const Problems &dependents,
                               const Problems &problems)
{
    QList<int> guests;
    for (const Problem &effect : dependents) {
        if (effect.needs.contains(cause.subject)
            && rootCauseOf(effect, problems).subject == cause.subject)
            guests << effect.guest;
    }
    return guests;
}

// Causes open before their effects, so that they can explain them.
qsizetype openingOrder(const IncidentCondition &condition)
{
    using enum IncidentFamily;
    constexpr std::array order{Maintenance, QuorumServer, Membership, Unreachable, Replication};
    return std::ranges::find(order, familyOf(condition.type)) - order.begin();
}
} // namespace

QList<IncidentCondition> conditionsOf(const ClusterView &view, const ConditionContext &context)
{
    const Problems dependents = downDependentsIn(view.health.problems);
    Conditions conditions;
    conditions.reserve(view.health.problems.size());
    for (const Problem &problem : view.health.problems) {
        if (problem.isAdvice() || problem.isPassing)
            continue;
        for (IncidentCondition &condition : conditionsOfProblem(problem, view, context)) {
            condition.problem = problem.id();
            condition.source = &problem;
            condition.nextStep = problem.nextStep;
            condition.dependents = stoppedDependentsOf(problem, dependents, view.health.problems);
            condition.isAccepted = problem.acceptance.has_value();
            condition.isExplained = !problem.explainedBy.isEmpty()
                && familyOf(condition.type) != IncidentFamily::Membership;
            if (isTrackedByProblem(condition.type, condition.subject) && !condition.isExplained
                && !condition.planned)
                applyProblemEffects(condition, problem, view.health.problems);
            conditions << std::move(condition);
        }
    }
    if (!std::ranges::is_sorted(conditions, {}, openingOrder)) // a thousand are slow to move
        std::ranges::stable_sort(conditions, {}, openingOrder);
    return conditions;
}

} // namespace Core

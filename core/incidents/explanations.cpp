// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/explanations.h"

#include "core/incidents/guestrecovery.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/affectednode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
using MaybeExplained = std::optional<ConditionExplanation>;

MaybeExplained emptyExplanationIf(bool isExplained)
{
    return isExplained ? MaybeExplained(ConditionExplanation()) : std::nullopt;
}

template <typename Test>
MaybeExplained explanationByOpenIncident(const ExplanationSources &sources, Test test)
{
    const TrackedIncident *incident
        = firstOf(sources.incidents, [&test](const TrackedIncident &tracked) {
              return tracked.isOpen() && test(tracked.record());
          });
    return incident ? MaybeExplained(ConditionExplanation{incident->record().id}) : std::nullopt;
}

bool impliesNodeLoss(IncidentType type)
{
    return familyOf(type) == IncidentFamily::Membership || type == IncidentType::ClusterUnreachable;
}

// An unplanned incident has already reported the outage, whereas a planned one only predicted a
// failover.
bool expectsOutage(const IncidentRecord &record, const IncidentCondition &guest,
                   const TrackedMoment &moment)
{
    if (!record.planned || !guest.isHaGuest)
        return true;
    const ClusterKind &kind = kindOf(*moment.view.snapshot);
    const FailoverTimes times
        = kind.times(NodeName(record.subject), *moment.view.snapshot).value_or(FailoverTimes());
    const QDateTime fenced = record.from.addMSecs((times.noticed + times.fenced).most.count());
    return moment.now < guestStartDeadline(record, fenced, kind);
}

bool isAboutResource(const IncidentRecord &record)
{
    return record.type == IncidentType::GuestFailure || record.type == IncidentType::Problem;
}

// HA may assign a guest that has failed to a node that is being shut down. No alert would name it.
bool isSentToPlannedAbsence(const IncidentCondition &guest, const GuestOutage &outage,
                            const ExplanationSources &sources)
{
    const Problems &problems = sources.moment.view.health.problems;
    const Problem *problem = guest.source;
    const Problem *cause = problem ? &rootCauseOf(*problem, problems) : nullptr;
    return cause && isNodeProblem(cause->kind) && affectedNodeOf(*cause) != outage.host
        && !explanationByOpenIncident(sources, [](const IncidentRecord &incident) {
               return !incident.planned && impliesNodeLoss(incident.type);
           });
}

// The loss of a node explains the outages of its own guests, but not of guests on the other node.
MaybeExplained explanationOfOutage(const IncidentCondition &guest,
                                   const ExplanationSources &sources)
{
    const TrackedIncident *covering
        = firstOf(sources.incidents, [&guest](const TrackedIncident &tracked) {
              return tracked.isOpen() && tracked.record().type != IncidentType::Maintenance
                  && tracked.hasGuestDown(guest.subject);
          });
    // Once the resource that it needs runs again, a dependent has to start by itself.
    if (covering && isAboutResource(covering->record()) && !guest.isExplained)
        return std::nullopt;
    if (covering && !isAboutResource(covering->record())
        && !expectsOutage(covering->record(), guest, sources.moment))
        return std::nullopt;
    if (covering)
        return ConditionExplanation{covering->record().id};
    const GuestOutage *outage = firstOf(sources.outages, [&guest](const GuestOutage &item) {
        return item.guest == guest.guest && !item.until.isValid();
    });
    if (guest.isExplained)
        return emptyExplanationIf(!outage || !isSentToPlannedAbsence(guest, *outage, sources));
    // A guest that was never seen running may have come from any node.
    return emptyExplanationIf(
        std::ranges::any_of(sources.conditions, [outage](const IncidentCondition &condition) {
            return impliesNodeLoss(condition.type)
                && (!outage || condition.subject == outage->host.text());
        }));
}

// A node in maintenance may be shut down, unless it still ran HA guests. If nothing shows how it
// left, it gets the time of a reboot. Nodes that go down together are one incident of the cluster.
MaybeExplained explanationOfNodeLoss(const IncidentCondition &loss,
                                     const ExplanationSources &sources)
{
    if (!loss.planned
        && firstWith(sources.conditions, &IncidentCondition::type,
                     IncidentType::ClusterUnreachable))
        return ConditionExplanation();
    const bool hostedGuests
        = std::ranges::any_of(sources.intact.guests, [&loss](const GuestView &guest) {
              return guest.highlyAvailable && guest.hosts.contains(NodeName(loss.subject));
          });
    const auto isMaintenanceOfNode = [&loss](const auto &item) {
        return item.type == IncidentType::Maintenance && item.subject == loss.subject;
    };
    const bool mayBeRebooting = loss.departure == Departure::Unknown
        && (!loss.since.isValid()
            || sources.moment.now < loss.since.addDuration(nodeReturnsWithin));
    if (hostedGuests || (loss.departure != Departure::Clean && !mayBeRebooting))
        return std::nullopt;
    const MaybeExplained open = explanationByOpenIncident(sources, isMaintenanceOfNode);
    return open ? open
                : emptyExplanationIf(std::ranges::any_of(sources.conditions, isMaintenanceOfNode));
}

// A node can stay lost for days, so its loss must not explain faults that occur on the other node
// meanwhile.
bool isFaultOfSurvivor(const IncidentCondition &condition, const ExplanationSources &sources)
{
    const bool isNodeStillLost
        = std::ranges::any_of(sources.conditions, [](const IncidentCondition &candidate) {
              return impliesNodeLoss(candidate.type);
          });
    const Problem *problem = condition.source;
    if (!isNodeStillLost || !problem)
        return false;
    if (problem->kind == ProblemKind::ResourceStopped)
        return !sources.stranded.contains(condition.problem);
    return problem->kind == ProblemKind::GuestUnknown && !problem->node.isEmpty();
}
} // namespace

std::optional<ConditionExplanation> explanationOf(const IncidentCondition &condition,
                                                  const ExplanationSources &sources)
{
    if (condition.type == IncidentType::NodeFailure)
        return explanationOfNodeLoss(condition, sources);
    if (condition.type == IncidentType::GuestFailure && condition.mayBeSideEffect)
        return explanationOfOutage(condition, sources);
    if (condition.isExplained)
        return ConditionExplanation();
    if (condition.problem.startsWith("repair.unfinished"_L1)
        || condition.problem.startsWith("repair.copy"_L1))
        return explanationByOpenIncident(sources, [](const IncidentRecord &incident) {
            return incident.type == IncidentType::SplitBrain;
        });
    // Replication, failover and the probes need a moment after a node has rejoined.
    if (!condition.mayBeSideEffect || isFaultOfSurvivor(condition, sources))
        return std::nullopt;
    return explanationByOpenIncident(
        sources, [](const IncidentRecord &incident) { return impliesNodeLoss(incident.type); });
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/bannerproblem.h"

#include "core/base/shortlist.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/verdicts.h"
#include "core/monitor/subjectstates.h"

#include <algorithm>
#include <chrono>

namespace Core
{
namespace
{
bool isOpenAndCritical(const IncidentRecord &record)
{
    return !record.until.isValid() && !record.planned && record.severity == VerdictState::Bad
        && record.origin != IncidentOrigin::Logs;
}

Tone toneOfLaneAt(const Lane &lane, const QDateTime &time)
{
    const auto next = std::ranges::upper_bound(lane.spans, time, {}, &Span::from);
    return next == lane.spans.begin() ? Tone::Unknown : std::prev(next)->tone;
}

// Empty if no node was being monitored at that time.
Message lastKnownStateText(const QList<Lane> &lanes, const QDateTime &time)
{
    QStringList affected;
    bool wasMonitored = false;
    for (const Lane &lane : lanes) {
        const Tone tone = toneOfLaneAt(lane, time);
        const bool isNode = lane.subject.kind == SubjectKind::Machine;
        wasMonitored = wasMonitored || (isNode && tone != Tone::Unknown);
        if (tone == Tone::Bad || tone == Tone::Warning || (isNode && tone == Tone::Unknown))
            affected << lane.title;
    }
    if (!wasMonitored)
        return {};
    return affected.isEmpty()
        ? Message::tr("Last known state (%1): no fault", {time})
        : Message::tr("Last known state (%1): problems on %2", {time, shortList(affected)});
}

void describeSilence(Problem &problem, const ClusterMonitor &monitor, const QDateTime &now)
{
    using namespace std::chrono;
    QDateTime lastContact;
    for (const Machine &node : monitor.view().snapshot->machines) {
        if (node.kind == MachineKind::Node && node.contact.since)
            lastContact = std::max(lastContact, *node.contact.since);
    }
    const Message known = lastKnownStateText(monitor.past().lanes.lanes(), lastContact);
    problem.summary = problem.title;
    if (known.isEmpty())
        return;
    const seconds silence(std::max<qint64>(1, lastContact.secsTo(now)));
    const milliseconds shown = silence < minutes(2) ? silence : floor<minutes>(silence);
    const Message noContact = Message::tr("No contact for %1", {shown});
    problem.nextStep = Message::tr("%1. %2", {MessageList{known}, MessageList{problem.nextStep}});
    // An outage that the BMCs prove says more than the silence.
    if (problem.verdict == VerdictKind::Service)
        problem.nextStep
            = Message::tr("%1. %2", {MessageList{noContact}, MessageList{problem.nextStep}});
    else
        problem.summary = noContact;
}

std::optional<TrackedProblem> silentClusterProblem(const ClusterMonitor &monitor,
                                                   const QDateTime &now)
{
    const ClusterView &view = monitor.view();
    const Problem *silence
        = firstWith(view.health.problems, &Problem::kind, ProblemKind::ClusterUnreachable);
    if (!silence || silence->acceptance)
        return std::nullopt;
    const QList<IncidentRecord> &records = monitor.incidents().records();
    const IncidentRecord *critical = firstOf(records, isOpenAndCritical);
    const SubjectStates states(view);
    const auto hasGoneSilent
        = [&states](const Machine &node) { return states.hasGoneSilent(node); };
    if (!critical && std::ranges::none_of(view.snapshot->machines, hasGoneSilent))
        return std::nullopt;
    TrackedProblem tracked = monitor.withTracking(*silence);
    const IncidentRecord *own = firstWith(records, &IncidentRecord::id, tracked.incident);
    const bool isPlanned = own && own->planned && !critical && silence->state != VerdictState::Bad;
    tracked.problem.state = isPlanned ? VerdictState::Warning : VerdictState::Bad;
    if (!own && critical)
        tracked.incident = critical->id;
    describeSilence(tracked.problem, monitor, now);
    return tracked;
}

// The incident's own problem has left the list only because a node no longer reports.
std::optional<TrackedProblem> unobservedIncidentProblem(const ClusterMonitor &monitor)
{
    const Problem *contact
        = firstWith(monitor.view().health.problems, &Problem::kind, ProblemKind::NodeUnreachable);
    const IncidentRecord *critical
        = contact ? firstOf(monitor.incidents().records(), isOpenAndCritical) : nullptr;
    if (!critical)
        return std::nullopt;
    TrackedProblem tracked{.problem = *contact, .incident = critical->id, .raisesAlert = true};
    tracked.problem.state = VerdictState::Bad;
    tracked.problem.summary = critical->title;
    tracked.problem.nextStep
        = Message::tr("%1. %2", {MessageList{contact->title}, MessageList{contact->nextStep}});
    return tracked;
}

const Problem *worstProblemOfVerdicts(const Problems &problems)
{
    return firstOf(problems, [&problems](const Problem &problem) {
        if (problem.verdict == VerdictKind::None || problem.acceptance
            || isMilder(problem.state, VerdictState::Warning))
            return false;
        const Problem &cause = rootCauseOf(problem, problems);
        const bool isPassing = problem.isPassing || cause.isPassing;
        return !cause.acceptance && (!isPassing || problem.state == VerdictState::Bad);
    });
}
} // namespace

std::optional<TrackedProblem> bannerProblemOf(const ClusterMonitor &monitor,
                                              const ProblemSummary &rows, const QDateTime &now)
{
    if (std::optional<TrackedProblem> silence = silentClusterProblem(monitor, now))
        return silence;
    std::optional<TrackedProblem> leading = monitor.leadingProblem();
    if (!leading)
        leading = unobservedIncidentProblem(monitor);
    const Problems &problems = monitor.view().health.problems;
    const Problem *worst = worstProblemOfVerdicts(problems);
    if (worst && (!leading || isMilder(leading->problem.state, worst->state))) {
        leading = monitor.withTracking(rootCauseOf(*worst, problems));
        leading->problem.state = worst->state;
    }
    if (const ProblemRow *row = leading ? rows.openRowOf(leading->problem.id()) : nullptr)
        leading->problem = row->shown(leading->problem);
    return leading;
}
} // namespace Core

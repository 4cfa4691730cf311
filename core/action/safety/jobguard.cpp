// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/jobguard.h"

#include "core/action/steps/steps.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/guests.h"
#include "core/model/health/jobproblems.h"
#include "core/model/health/jobs.h"

#include <algorithm>

namespace Core
{
namespace
{
bool givesGuestsTo(const NodeName &node, const ActionPlan &plan)
{
    return plan.changes.nodes.value(node, NodeChange::Unpredicted) == NodeChange::ServesAgain
        || firstWith(plan.changes.guests, &GuestChange::to, node) != nullptr;
}

// A doubtful node is better than none, and a fence must stay possible.
bool isEmergencyVerb(const Verb &verb, const ClusterSnapshot &snapshot)
{
    if (verb.kind == VerbKind::Fence || verb.kind == VerbKind::AckFence || verb.onBattery
        || entryOf(verb.kind).place == VerbPlace::Power)
        return true;
    return std::ranges::any_of(guestsOf(snapshot), [](const GuestView &guest) {
        return guest.highlyAvailable && shouldRun(guest) && guest.hosts.isEmpty();
    });
}

void checkUnfinishedJob(ActionPlan &plan, const Job &job, const ClusterSnapshot &snapshot)
{
    const bool givesGuests = !job.node.isEmpty() && givesGuestsTo(job.node, plan);
    if (!job.node.isEmpty() && !givesGuests && !plan.touches.contains(job.node))
        return;
    const QList<Argument> arguments{MessageList{unfinishedJobTitle(job)},
                                    MessageList{resumeOrAbandonAdvice(job)}, job.node.text()};
    Finding finding{.id = QStringLiteral("job.unfinished"),
                    .severity = Severity::Warning,
                    .text = Message::tr("%1. %2", arguments.first(2))};
    if (job.leavesNodeUnfit)
        finding.text = Message::tr("%1: %3 may be partly upgraded. %2", arguments);
    if (job.leavesNodeUnfit && givesGuests && !isEmergencyVerb(*plan.verb, snapshot)) {
        finding.severity = Severity::Blocker; // Blockers: job.unfinished
        plan.steps.clear();
        plan.query.reset();
    }
    addFindingsOnce(plan, {finding});
}
} // namespace

ActionPlan withUnfinishedJobs(ActionPlan plan, const ClusterSnapshot &snapshot)
{
    if (!plan.verb || plan.blocked())
        return plan;
    for (const Job &job : jobsOf(snapshot)) {
        // The nodes finish a power failure by themselves, which must not outdate a plan.
        if (job.state == JobState::Unfinished && job.intent.kind != plan.job.kind
            && job.intent.kind != JobKind::PowerFailure)
            checkUnfinishedJob(plan, job, snapshot);
    }
    return withCompletion(std::move(plan), [snapshot](const ActionPlan &completed) {
        return withUnfinishedJobs(completed, snapshot);
    });
}
} // namespace Core

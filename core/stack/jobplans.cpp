// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/jobplans.h"

#include "core/action/node/restoreplan.h"
#include "core/action/run/jobrecord.h"
#include "core/action/safety/defaultsafestates.h"
#include "core/action/safety/safestate.h"
#include "core/action/splitbrain/abandonrepair.h"
#include "core/action/steps/preflight.h"
#include "core/action/steps/testedstep.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/health/jobs.h"
#include "core/stack/stacks.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
ActionPlan emptyJobPlan(Message title, const QString &id, const ClusterSnapshot &snapshot)
{
    return {.title = std::move(title),
            .touches = nodesOf(snapshot),
            .confirmation = {ConfirmationKind::OneClick},
            .madeFromRevision = snapshot.revision,
            .job = {.subject = id}};
}

// Blocks the plan and returns nullopt unless the job waits for a decision.
std::optional<Job> findStoppedJob(ActionPlan &plan, const QString &id,
                                  const ClusterSnapshot &snapshot)
{
    const Jobs jobs = jobsOf(snapshot);
    const Job *job = firstWith(jobs, &Job::id, id);
    if (!job)
        block(plan, "job.none",
              Message::tr("The cluster has no unfinished job with the ID %1", {id}));
    else if (job->state == JobState::Running)
        block(plan, "job.running", jobStatusText(*job));
    else
        return *job;
    return std::nullopt;
}

// The file is shared, and only a node with quorum can remove it.
void addStoppedListRemoval(ActionPlan &plan, const Job &job, const ClusterSnapshot &snapshot)
{
    const NodeName node = survivorOf({}, snapshot);
    const auto isGone = [node](const ClusterSnapshot &now) {
        const PveHaStatus *status = freshFact(now, node, &Machine::pveHa);
        return status && status->awaitingClusterStart.isEmpty();
    };
    plan.steps.push_back(
        commandStep({.title = Message::tr("Remove the progress record from the nodes"),
                     .copies = CopyEffects::none()},
                    node, visibleScript(R"(rm -f "$BINOME_ROOT$1")", {job.file}),
                    conditionFrom(isGone, Message::tr("%1 was not changed.", {job.file}))));
}

void addRecordRemoval(ActionPlan &plan, const Job &job, const ClusterSnapshot &snapshot)
{
    if (isListOfStoppedGuests(job))
        return addStoppedListRemoval(plan, job, snapshot);
    // That record is a script, which also undoes what it has prepared.
    const Command remove = job.intent.kind == JobKind::PowerFailure
        ? visibleScript(R"(sh "$BINOME_ROOT$1" cancel)", {job.file})
        : removeJobRecordCommand(job.file);
    QList<MachineCommand> commands;
    for (const NodeName &node : nodesOf(snapshot)) {
        const NodeJobs *jobs = freshFact(snapshot, node, &Machine::jobs);
        if (!jobs)
            warn(plan, "job.unreachable",
                 Message::tr("%1 cannot be read. If it has a copy of the record, the job will be "
                             "listed again when the node returns",
                             {node.text()}));
        // A leftover list would start these guests at a later cold start, even if they were stopped
        // on purpose.
        if (job.intent.kind == JobKind::ClusterStop && node == survivorOf({}, snapshot)
            && !kindOf(snapshot).fencesByBmc())
            commands.append({node,
                             visibleScript(R"(rm -f "$BINOME_ROOT$1")",
                                           {QString::fromLatin1(stoppedGuestsFile)})});
        if (jobs && firstWith(jobs->records, &Job::file, job.file))
            commands.append({node, remove});
    }
    const auto isGone = [commands, file = job.file](const ClusterSnapshot &now) {
        return std::ranges::all_of(commands, [&](const MachineCommand &sent) {
            const NodeJobs *jobs = freshFact(now, sent.on, &Machine::jobs);
            return jobs && !firstWith(jobs->records, &Job::file, file);
        });
    };
    Step step
        = stepWithStateTests({.title = Message::tr("Remove the progress record from the nodes"),
                              .copies = CopyEffects::none()},
                             commands, {});
    step.verify = [gone = conditionFrom(isGone, Message::tr("%1 was not changed.", {job.file}))](
                      Shell &shell) { return awaitCondition(shell, gone); };
    plan.steps.push_back(step);
}

void describeWhatRemains(ActionPlan &plan, const Job &job, const ClusterSnapshot &snapshot)
{
    if (!job.remaining.isEmpty())
        warn(plan, "job.remaining", stillToDoText(job.remaining));
    for (const Message &leftover : job.leftovers)
        warn(plan, "job.leftover", leftover);
    // The record of an earlier release does not say what it has left.
    if (job.intent.kind == JobKind::Restore && job.remaining.isEmpty())
        warn(plan, "job.held",
             Message::tr("If %1 is held, it takes no guest until you run Restore redundancy again",
                         {job.node.text()}));
    if (job.intent.kind == JobKind::Update && kindOf(snapshot).isInMaintenance(job.node, snapshot))
        warn(plan, "job.leftover",
             Message::tr("%1 stays in standby or in maintenance until you end it",
                         {job.node.text()}));
}

ActionPlan finishingJob(ActionPlan plan, const QString &id)
{
    plan.finishesJobs << id;
    plan.findings.removeIf([](const Finding &finding) {
        return finding.id == u"job.unfinished" && finding.severity == Severity::Warning;
    });
    return withCompletion(
        std::move(plan), [id](const ActionPlan &completed) { return finishingJob(completed, id); });
}

// The failure is never caused again: what remains is to bring both nodes back.
ActionPlan planEndOfDrill(ActionPlan plan, const Job &job, const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        if (inServiceCondition(node)(snapshot))
            continue;
        const Verb powerOn{VerbKind::PowerOn, node};
        return finishingJob(
            planVerb(adaptSafeState({.verb = powerOn}, snapshot).verb.value_or(powerOn), snapshot),
            job.id());
    }
    if (expectsQuorumServer(snapshot) && countNodesByServerVote(snapshot, false) > 0) {
        block(plan, "job.vote",
              Message::tr("A node has no vote from the quorum server. The drill restores the "
                          "connection by itself within a few minutes"));
        return plan;
    }
    note(plan, "job.over",
         Message::tr("Both nodes are back in service. The drill has no result, so run it again to "
                     "test the failover"));
    addRecordRemoval(plan, job, snapshot);
    return plan;
}
} // namespace

ActionPlan planJobResumption(const QString &id, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = emptyJobPlan(Message::tr("Resume the job “%1”", {id}), id, snapshot);
    const std::optional<Job> job = findStoppedJob(plan, id, snapshot);
    if (!job)
        return plan;
    const JobKind kind = job->intent.kind;
    const std::optional<Verb> verb = requestFromJson(job->request);
    if (job->state == JobState::Unreadable) {
        block(plan, "job.unreadable", jobStatusText(*job));
        return plan;
    }
    if (kind == JobKind::Update)
        return planVerb({VerbKind::UpdateNodes, job->node}, snapshot);
    if (kind == JobKind::ClusterStop && verb && entryOf(verb->kind).traits.job == kind)
        return planVerb(*verb, snapshot);
    if (kind == JobKind::PowerFailure || isListOfStoppedGuests(*job))
        return planVerb({VerbKind::ColdStart, nodesOf(snapshot).value(0)}, snapshot);
    if (kind == JobKind::Drill)
        return planEndOfDrill(plan, *job, snapshot);
    if (kind == JobKind::Restore && verb && verb->kind == VerbKind::RestoreNode) {
        ActionPlan remaining = planVerb({verb->kind, verb->node}, snapshot);
        return hasNothingToRestore(remaining) ? planJobClosing(id, snapshot) : remaining;
    }
    block(plan, "job.elsewhere",
          Message::tr("Run “%1” again to resume this job", {MessageList{job->title}}));
    return plan;
}

ActionPlan planJobClosing(const QString &id, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = emptyJobPlan(Message::tr("Finish the job “%1”", {id}), id, snapshot);
    if (const std::optional<Job> job = findStoppedJob(plan, id, snapshot)) {
        note(plan, "job.over", Message::tr("The job has nothing left to do"));
        addRecordRemoval(plan, *job, snapshot);
    }
    return plan;
}

ActionPlan planJobAbandonment(const QString &id, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = emptyJobPlan(Message::tr("Abandon the job “%1”", {id}), id, snapshot);
    const std::optional<Job> job = findStoppedJob(plan, id, snapshot);
    if (!job)
        return plan;
    if (job->intent.kind == JobKind::Repair) {
        addRepairAbandonment(plan, ResourceName(job->intent.subject), snapshot);
        return plan;
    }
    if (job->state == JobState::Unreadable)
        warn(plan, "job.unreadable", jobStatusText(*job));
    if (job->intent.kind == JobKind::ClusterStop)
        warn(plan, "job.stopped",
             Message::tr(
                 "The HA guests that this job stopped will stay stopped until you start them"));
    describeWhatRemains(plan, *job, snapshot);
    if (job->leavesNodeUnfit)
        warn(plan, "job.unfit",
             Message::tr("%1 may be partly upgraded. Check its packages before it runs guests",
                         {job->node.text()}));
    if (job->state == JobState::Unreadable || job->leavesNodeUnfit)
        plan.confirmation = {ConfirmationKind::TypeName, job->node.text()};
    warn(plan, "job.abandoned",
         Message::tr("The remaining steps will not run, and completed steps will not be undone"));
    addRecordRemoval(plan, *job, snapshot);
    return plan;
}
} // namespace Core

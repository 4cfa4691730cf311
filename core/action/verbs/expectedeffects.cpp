// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/expectedeffects.h"

#include "core/action/steps/guestplan.h"
#include "core/action/verbs/endstate.h"
#include "core/model/facts/membership.h"

#include <algorithm>
#include <map>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr std::chrono::seconds clusterSettlesWithin = 3min;
// Proxmox VE waits five minutes after a replication to a node that was away.
constexpr std::chrono::seconds failedJobIsRetriedWithin = 8min;
constexpr std::chrono::seconds plannedRestartTakes = 5min; // unless a longer outage is predicted

bool isSetupPlan(const ActionPlan &plan)
{
    return plan.job.kind == JobKind::Setup || plan.job.kind == JobKind::DiskReplacement;
}

bool takesNodeDown(NodeChange change)
{
    return change != NodeChange::StopsServing && change != NodeChange::ServesAgain;
}

// These verbs only stop or start the cluster's services.
bool leavesMachineRunning(VerbKind kind)
{
    using enum VerbKind;
    return kind == Maintenance || kind == EndMaintenance || kind == LeaveCluster
        || kind == JoinCluster;
}

EffectEnd endOfAbsence(NodeChange change)
{
    if (change == NodeChange::Leaves)
        return EffectEnd::Lasting;
    return change == NodeChange::Joins ? EffectEnd::WithAction : EffectEnd::AfterAction;
}

// Whether no node keeps running guests throughout the plan.
bool stopsOrStartsCluster(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    const QMap<NodeName, NodeChange> &changes = plan.changes.nodes;
    if (plan.job.kind == JobKind::Update || isSetupPlan(plan))
        return false;
    if (plan.verb && plan.verb->kind == VerbKind::ColdStart)
        return std::ranges::all_of(guestsOf(snapshot), [](const GuestView &guest) {
            return guest.hosts.isEmpty() || !guest.highlyAvailable;
        });
    if (plan.job.kind == JobKind::ClusterStop || plan.job.kind == JobKind::PowerFailure)
        return true;
    return std::ranges::any_of(changes.keys(), [&](const NodeName &node) {
        return takesNodeDown(changes[node]) && isQuorateMemberNode(node, snapshot)
            && !isListedAsMember(peerOf(snapshot, node), snapshot);
    });
}

ExpectedEffects effectsOnNodes(const ActionPlan &plan)
{
    ExpectedEffects effects;
    // With watchdog fencing, HA also waits for a node that has left cleanly with its guests.
    const bool mayBeFenced = isSetupPlan(plan) || plan.impact().harm >= Harm::Outage;
    for (const auto &[node, change] : plan.changes.nodes.asKeyValueRange()) {
        // An update lists its nodes itself, because it takes them down one at a time.
        if (!takesNodeDown(change) || plan.job.kind == JobKind::Update)
            continue;
        effects << nodeAbsenceEffect(node.text(), endOfAbsence(change));
        if (plan.verb && leavesMachineRunning(plan.verb->kind))
            effects.last().codes.removeAll(u"node.down"_s);
        effects << ExpectedEffect{.codes = {u"quorum.lost"_s, u"node.unreachable"_s},
                                  .subjects = {node.text()},
                                  .limit = clusterSettlesWithin};
        if (mayBeFenced)
            effects << nodeFenceEffect(node.text());
    }
    return effects;
}

using OutageTerms = std::pair<EffectEnd, std::chrono::seconds>;

OutageTerms termsOfOutage(int guest, const GuestChange &change, const ActionPlan &plan)
{
    if (change.kind != GuestChangeKind::Stops) {
        const auto predicted = std::chrono::ceil<std::chrono::seconds>(
            plan.changes.outage.value_or(TimeRange()).most);
        return {EffectEnd::AfterAction, std::max(plannedRestartTakes, predicted + 1min)};
    }
    if (plan.verb && plan.verb->vmid == guest)
        return {EffectEnd::Permanent, 0s};
    const bool nodeStaysAway = std::ranges::any_of(plan.changes.nodes, [](NodeChange node) {
        return node == NodeChange::Leaves || node == NodeChange::StopsServing;
    });
    const bool startsAgain = change.until == StoppedUntil::NodeFenced
        || (change.until == StoppedUntil::NodeReturns && !nodeStaysAway);
    return {startsAgain ? EffectEnd::AfterAction : EffectEnd::Lasting, 0s};
}

ExpectedEffects effectsOnGuests(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    std::map<OutageTerms, QList<int>> outages;
    for (const auto &[guest, change] : plan.changes.guests.asKeyValueRange()) {
        if (change.kind != GuestChangeKind::Migrates)
            outages[termsOfOutage(guest, change, plan)] << guest;
    }
    for (const Step &step : plan.steps) {
        if (step.info.effect.kind == EffectKind::StopGuest) // it waits for the steps that follow
            outages[{EffectEnd::AfterAction, 0s}] << step.info.effect.guest;
    }
    if (plan.changes.othersUnpredicted || !plan.verb) {
        for (const NodeName &node : plan.changes.nodes.keys()) {
            for (const GuestView &guest : guestsOn(node, snapshot))
                outages[{EffectEnd::AfterAction, plannedRestartTakes}] << guest.id;
        }
    }
    ExpectedEffects effects;
    for (const auto &[terms, guests] : outages)
        effects << ExpectedEffect{.codes = {u"guest.down"_s, u"resource.stopped"_s},
                                  .guests = guests,
                                  .end = terms.first,
                                  .limit = terms.second};
    if (!plan.changes.guests.isEmpty())
        effects << ExpectedEffect{.codes = {u"failover.guest"_s, u"guest.unknown"_s,
                                            u"replica.unknown"_s, u"replica.first-run"_s},
                                  .guests = plan.changes.guests.keys()};
    return effects;
}

// While a node is away, its own problem explains these. They also appear just before and after.
ExpectedEffects settlingEffects(const ActionPlan &plan)
{
    // Some probes are suspended during an action.
    ExpectedEffects effects{{.codes = {u"failover.unknown"_s}}};
    if (!plan.changes.nodes.isEmpty() || plan.job.kind == JobKind::Update) {
        effects << ExpectedEffect{.codes = u"failover. replication.interrupted replication.unknown "
                                           u"io.suspended service.unknown guest.unknown "
                                           "corosync.thirdvote pve.services"_s.split(u' '),
                                  .limit = clusterSettlesWithin};
        // These jobs verify the replication, so a later interruption is a new fault.
        if (plan.verb
            && (plan.verb->kind == VerbKind::ColdStart
                || plan.verb->kind == VerbKind::RestoreNode)) {
            effects.last().codes.removeOne(u"replication.interrupted"_s);
            effects << ExpectedEffect{.codes = {u"replication.interrupted"_s},
                                      .end = EffectEnd::WithAction,
                                      .limit = clusterSettlesWithin};
        }
    }
    if (std::ranges::any_of(plan.changes.nodes, takesNodeDown)
        || plan.job.kind == JobKind::Update) {
        const QStringList late
            = u"replica.failing replica.overdue replica.unknown replica.behind replica.first-run"_s
                  .split(u' ');
        effects << ExpectedEffect{.codes = late}
                << ExpectedEffect{.codes = late, .limit = failedJobIsRetriedWithin};
    }
    if (plan.verb
        && (entryOf(plan.verb->kind).traits.changesHaRules || !plan.verb->resource.isEmpty()))
        effects << ExpectedEffect{.codes = {u"failover."_s}, .limit = clusterSettlesWithin};
    return effects;
}
} // namespace

ExpectedEffects expectedEffects(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    ExpectedEffects effects = plan.job.effects + effectsOnNodes(plan)
        + effectsOnGuests(plan, snapshot) + settlingEffects(plan);
    if (plan.verb)
        effects << declaredEffects(*plan.verb);
    else if (isSetupPlan(plan))
        effects << setupEffect();
    if (plan.job.kind == JobKind::Repair)
        effects << ExpectedEffect{
            .codes = {u"replication.splitBrain"_s, u"repair.unfinished"_s, u"repair.copy"_s},
            .subjects = {plan.job.subject},
            .guests = plan.changes.guests.keys(),
            .end = EffectEnd::WithAction};
    if (stopsOrStartsCluster(plan, snapshot))
        effects << clusterStopEffect();
    return effects;
}

ExpectedEffects expectedEffectsWithFailover(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    ExpectedEffects effects = expectedEffects(plan, snapshot);
    if (!plan.verb)
        return effects;
    const VerdictEndState failover = predictEndState(plan, snapshot).failover;
    if (failover.after && failover.after->state >= VerdictState::Warning
        && !(failover.after->headline == failover.before.headline))
        effects << ExpectedEffect{
            .codes = {u"failover.blocked"_s, u"failover.guest"_s, u"failover.noHaGuest"_s},
            .end = EffectEnd::Lasting};
    return effects;
}

bool isAmongEffects(const Problem &problem, const ExpectedEffects &effects)
{
    return !problem.isAdvice()
        && std::ranges::any_of(effects, [&problem](const ExpectedEffect &effect) {
               return effect.matches(problem.id(), problem.guest);
           });
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/updateplan.h"

#include "core/action/steps/steps.h"
#include "core/base/shortlist.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/corosync/packagechecks.h"
#include "core/stack/corosync/updatedraft.h"
#include "core/stack/corosync/updatereadiness.h"
#include "core/stack/corosync/updatescripts.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
using SurveyedPlanner = ActionPlan (*)(UpdateDraft draft);

// Reads the packages of each node in turn, then calls the planner.
ActionPlan withSurveys(const UpdateDraft &draft, const QList<NodeName> &nodes,
                       SurveyedPlanner planner)
{
    if (nodes.isEmpty())
        return planner(draft);
    const NodeName &node = nodes.first();
    const auto complete = [=](const Expected<CommandOutput> &output) {
        UpdateDraft next = draft;
        if (const Expected<PackageSurvey> survey = packageSurveyIn(node, output))
            next.surveys.insert(node, *survey);
        else
            block(next.plan, "update.unread",
                  Message::tr("The packages of %1 could not be read: %2",
                              {node.text(), MessageList{survey.error().what}}));
        return withSurveys(next, nodes.mid(1), planner);
    };
    ActionPlan provisional = draft.plan;
    provisional.query = {node, packageSurveyCommand(), complete};
    provisional.steps.push_back(commandStep(
        {.title = Message::tr("Read the pending packages"), .copies = CopyEffects::none()}, node,
        packageSurveyCommand()));
    return provisional;
}

// The more advanced of the two copies, because a node may have missed the last write.
std::optional<UpdateRecord> unfinishedUpdate(UpdateDraft &draft)
{
    std::optional<UpdateRecord> latest;
    for (auto survey = draft.surveys.cbegin(); survey != draft.surveys.cend(); ++survey) {
        if (survey->record.isEmpty())
            continue;
        const std::optional<UpdateRecord> record = parseUpdateRecord(survey->record);
        if (!record || !draft.plan.touches.contains(record->first)
            || !draft.plan.touches.contains(record->node))
            block(draft.plan, "update.record",
                  Message::tr("The progress record of an earlier update on %1 cannot be read. "
                              "Abandon that update first",
                              {survey.key().text()}));
        else if (!latest || record->isAheadOf(*latest))
            latest = record;
    }
    return latest;
}

void addNodeUpdateIfNeeded(UpdateDraft &draft, const NodeName &node)
{
    const PackageSurvey survey = draft.surveys.value(node);
    if (survey.upgrading)
        block(draft.plan, "update.running",
              Message::tr("An upgrade is still running on %1", {node.text()}));
    if (!survey.unconfigured.isEmpty())
        block(draft.plan, "update.unconfigured",
              Message::tr("%1 has partly installed packages: %2. Run “dpkg --configure -a” there "
                          "first",
                          {node.text(), shortList(survey.unconfigured)}));
    checkPackageChanges(draft.plan, node, survey);
    if (!survey.changes.isEmpty() || survey.needsReboot())
        draft.turns << UpdateTurn{.node = node, .survey = survey};
}

void requireRedundancy(UpdateDraft &draft)
{
    if (const Expected<void> ready = checkRedundant(*draft.stack, draft.snapshot); !ready)
        block(draft.plan, "update.notReady",
              Message::tr("The cluster is not ready for an update. %1",
                          {MessageList{ready.error().what}}),
              "rule 20");
}

void planNewUpdate(UpdateDraft &draft)
{
    requireRedundancy(draft);
    for (const NodeName &node : std::as_const(draft.plan.touches))
        addNodeUpdateIfNeeded(draft, node);
    if (!draft.turns.isEmpty())
        draft.record.first = draft.turns.first().node;
    else if (!draft.plan.blocked())
        block(draft.plan, "update.none",
              std::ranges::any_of(std::as_const(draft.surveys), lacksProxmoxUpdates)
                  ? Message::tr("The working package sources offer no update")
                  : Message::tr("Both nodes are up to date"));
}

void planResumedUpdate(UpdateDraft &draft)
{
    const NodeName node = draft.record.node;
    const NodeName peer = peerOf(draft.snapshot, node);
    const PackageSurvey survey = draft.surveys.value(node);
    const bool upgrading = draft.record.phase == UpdatePhase::Upgrading;
    draft.plan.title = Message::tr("Resume the update of both nodes");
    const QList<Argument> args{node.text(),
                               MessageList{updateStateText(*draft.stack, draft.snapshot)}};
    warn(draft.plan, "update.resumed",
         upgrading ? Message::tr("An update stopped while upgrading %1. Current state: %2", args)
                   : Message::tr(
                       "An update stopped while returning %1 to service. Current state: %2", args));
    if (const Expected<void> inService = checkInService(*draft.stack, peer, draft.snapshot);
        !inService)
        block(draft.plan, "update.peer", inService.error().what, "rule 20");
    else if (upgrading && draft.surveys.contains(node)
             && !kindOf(draft.snapshot).isInMaintenance(node, draft.snapshot))
        requireRedundancy(draft);
    if (survey.upgrading)
        warn(draft.plan, "update.running",
             Message::tr("An upgrade is still running on %1", {node.text()}));
    if (upgrading && !survey.unconfigured.isEmpty())
        warn(draft.plan, "update.unconfigured",
             Message::tr("%1 has partly installed packages: %2",
                         {node.text(), shortList(survey.unconfigured)}));
    if (upgrading)
        checkPackageChanges(draft.plan, node, survey);
    draft.turns << UpdateTurn{node, draft.record.phase, survey};
    if (node == draft.record.first)
        addNodeUpdateIfNeeded(draft, peer);
}

void describeNodeUpdates(UpdateDraft &draft)
{
    QMap<NodeName, PackageSurvey> upgraded;
    for (const UpdateTurn &turn : std::as_const(draft.turns)) {
        if (turn.from == UpdatePhase::Returning)
            continue;
        upgraded.insert(turn.node, turn.survey);
        if (turn.survey.needsReboot() && turn.survey.changes.isEmpty())
            note(draft.plan, "update.rebootOnly",
                 Message::tr("%1 has no pending packages, but needs a reboot", {turn.node.text()}));
    }
    if (const PlanTable packages = packageTable(upgraded); !packages.rows.isEmpty())
        draft.plan.tables << packages;
    if (!draft.plan.blocked())
        warn(draft.plan, "update.alone",
             Message::tr("There is no failover while a node is being updated"), "rule 20");
}

ActionPlan planSurveyedUpdate(UpdateDraft draft)
{
    const std::optional<UpdateRecord> unfinished = unfinishedUpdate(draft);
    draft.record = unfinished.value_or(UpdateRecord());
    for (auto survey = draft.surveys.cbegin(); survey != draft.surveys.cend(); ++survey) {
        checkPackageManager(draft.plan, survey.key(), *survey);
        KernelModules modules = survey->loadedModules;
        modules.insert(draft.record.modules);
        draft.record.modules = modules;
    }
    if (unfinished)
        planResumedUpdate(draft);
    else
        planNewUpdate(draft);
    describeNodeUpdates(draft);
    return completeUpdatePlan(draft);
}

ActionPlan planSurveyedRefresh(UpdateDraft draft)
{
    for (auto survey = draft.surveys.cbegin(); survey != draft.surveys.cend(); ++survey)
        checkPackageManager(draft.plan, survey.key(), *survey);
    if (draft.plan.blocked())
        return draft.plan;
    for (const NodeName &node : std::as_const(draft.plan.touches))
        draft.plan.steps.push_back(requireReply(withPackageSourceAdvice(
            commandStep({.title = Message::tr("Refresh the package lists of %1", {node.text()}),
                         .copies = CopyEffects::none(),
                         .timeout = 10min},
                        node, refreshListsCommand()))));
    return draft.plan;
}

ActionPlan planSurveyedAbandon(UpdateDraft draft)
{
    const auto hasRecord = [](const PackageSurvey &survey) { return !survey.record.isEmpty(); };
    if (draft.plan.blocked())
        return draft.plan;
    if (std::ranges::none_of(std::as_const(draft.surveys), hasRecord)) {
        block(draft.plan, "update.none", Message::tr("There is no unfinished update"));
        return draft.plan;
    }
    warn(draft.plan, "update.abandoned",
         Message::tr("Only the progress record is removed. The nodes stay as they are: %1",
                     {MessageList{updateStateText(*draft.stack, draft.snapshot)}}));
    draft.plan.steps.push_back(removeUpdateRecordStep(draft.plan.touches));
    return draft.plan;
}

struct UpdateVerb {
    VerbKind kind;
    const char *title;
    SurveyedPlanner planner;
};
constexpr UpdateVerb updateVerbs[] = {
    {VerbKind::RefreshPackages,
     QT_TRANSLATE_NOOP("Core", "Refresh the package lists of both nodes"), planSurveyedRefresh},
    {VerbKind::UpdateNodes, QT_TRANSLATE_NOOP("Core", "Update both nodes, starting with %1"),
     planSurveyedUpdate},
    {VerbKind::AbandonUpdate, QT_TRANSLATE_NOOP("Core", "Abandon the unfinished update"),
     planSurveyedAbandon},
};
} // namespace

ActionPlan planUpdateVerb(const UpdateStack &stack, const Verb &verb,
                          const ClusterSnapshot &snapshot)
{
    const UpdateVerb &row = *rowOf(verb.kind, updateVerbs);
    const NodeName peer = peerOf(snapshot, verb.node);
    UpdateDraft draft{&stack, snapshot,
                      planFor(verb, snapshot, message(row.title, {verb.node.text()}))};
    if (!nodesOf(snapshot).contains(verb.node))
        block(draft.plan, "node.unknown",
              Message::tr("%1 is not a node of this cluster", {verb.node.text()}));
    else if (peer.isEmpty())
        block(draft.plan, "update.pair", Message::tr("This action requires exactly two nodes"));
    if (draft.plan.blocked())
        return draft.plan;
    draft.plan.touches = {verb.node, peer};
    if (verb.kind == VerbKind::UpdateNodes)
        draft.plan.confirmation = {ConfirmationKind::TypeName, verb.node.text(), false};
    ActionPlan provisional = withSurveys(draft, draft.plan.touches, row.planner);
    // The window repeats the queries only when the provisional plan changes.
    if (const Expected<void> ready = checkRedundant(stack, snapshot); !ready)
        note(provisional, "update.notReady", ready.error().what);
    return provisional;
}
} // namespace Core

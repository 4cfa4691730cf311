// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/migrationstage.h"

#include "core/setup/debian/gueststage.h"
#include "core/setup/debian/migrationsteps.h"
#include "core/setup/setupsteps.h"
#include "core/stack/pacemaker/pacemakerguests.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
bool hasMigratedTo(const SetupState &state, const NodeName &node)
{
    return state.of(node).value("migration-test").section(u' ', 0, 0)
        == FirstGuest(state.spec).name;
}

Message migrationTestSummary(const SetupState &state)
{
    std::chrono::milliseconds longest{0};
    for (const NodeName &node : state.spec.nodeNames()) {
        bool isKnown = false; // libvirt may not report it
        const uint pause = state.of(node).value("migration-test").section(u' ', 1).toUInt(&isKnown);
        if (!isKnown)
            return Message::tr("Migration tested");
        longest = std::max(longest, std::chrono::milliseconds(pause));
    }
    return Message::tr("Migration tested, %1 downtime", {longest});
}

std::vector<Step> migrationSetupSteps(const SetupState &state)
{
    std::vector<Step> steps;
    for (const NodeName &node : state.spec.nodeNames()) {
        if (!state.of(node).has("migration-login"))
            steps.push_back(allowLoginStep(state.spec, node));
    }
    if (state.of(state.spec.nodes[0].name).value("guest-allow-migrate") != u"true")
        steps.push_back(setLiveMigrationStep(state.spec, true));
    return steps;
}

StageReport checkMigration(const SetupState &state)
{
    const FirstGuest guest(state.spec);
    if (!guest.isRequested || !guest.migratesLive)
        return notRequestedReport();
    if (debianGuestStage().check(state).state != StageState::Done)
        return {.state = StageState::Waiting, .summary = Message::tr("Requires a running guest")};
    const StageReport report;
    if (!migrationSetupSteps(state).empty())
        return report.withConclusion(StageState::Ready, Message::tr("SSH keys not installed"));
    if (hasMigratedTo(state, state.spec.nodes[0].name)
        && hasMigratedTo(state, state.spec.nodes[1].name))
        return report.withConclusion(StageState::Done, migrationTestSummary(state));
    if (!surveyedReplica(state.of(state.spec.nodes[0].name)).isInSync())
        return {.state = StageState::Waiting,
                .summary = Message::tr("Requires replicated storage")};
    return report.withConclusion(StageState::Ready,
                                 Message::tr("Migration to %1 not tested",
                                             {state.spec.peerOf(hostOfGuest(state)).name.text()}));
}

void requireLiveMigration(const FirstGuest &guest, ActionPlan &move)
{
    if (move.changes.othersUnpredicted)
        block(move, "setup.migration.unknown",
              Message::tr("The test might restart %1, because its migration could not be "
                          "simulated. Check again.",
                          {guest.name}));
    else if (move.changes.guests.value(idFromGuestName(guest.name)).kind
             != GuestChangeKind::Migrates)
        block(move, "setup.migration.restart",
              Message::tr("Pacemaker would restart %1 instead of migrating it. Check that DRBD is "
                          "promoted on both nodes.",
                          {guest.name}));
}

// Extends the ordinary migration plan, which may be provisional, with the stage's steps and
// conditions.
ActionPlan asMigrationTest(ActionPlan move, const FirstGuest &guest, const NodeName &target)
{
    move.steps.push_back(recordMigrationStep(guest, target));
    if (move.query)
        move.query->complete
            = [=, complete = move.query->complete](const Expected<CommandOutput> &output) {
                  return asMigrationTest(complete(output), guest, target);
              };
    else if (!move.blocked())
        requireLiveMigration(guest, move);
    return move;
}

void planMigration(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const FirstGuest guest(state.spec);
    plan.steps = migrationSetupSteps(state);
    if (!plan.steps.empty())
        return;
    const NodeName host = hostOfGuest(state);
    const Verb move{.kind = VerbKind::Migrate,
                    .node = host,
                    .target = state.spec.peerOf(host).name,
                    .vmid = idFromGuestName(guest.name)};
    plan = asMigrationTest(planResource(move, request.snapshot), guest, move.target);
}

void undoMigration(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    if (!state.isPairUp())
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    const MachineSurvey &first = state.of(state.spec.nodes[0].name);
    const bool isEnabled = first.value("guest-allow-migrate") == u"true"
        && first.value("guest-config") == FirstGuest(state.spec).domainFile();
    if (!isEnabled && !first.has("migration-login"))
        return;
    plan.title = Message::tr("Remove live migration");
    if (isEnabled)
        plan.steps.push_back(setLiveMigrationStep(state.spec, false));
    plan.steps.push_back(clearMigrationTestStep(state.spec, u"binome-migration-test"_s));
    if (first.values("migrating-guest").size() > (isEnabled ? 1 : 0))
        return note(plan, "setup.migration.shared",
                    Message::tr("The keys are kept, because other guests use them."));
    for (const NodeName &node : state.spec.nodeNames())
        plan.steps.push_back(removeLoginStep(node));
}

std::vector<Step> allMigrationSteps(const SetupSpec &spec)
{
    const FirstGuest guest(spec);
    if (!guest.isRequested || !guest.migratesLive)
        return {};
    std::vector<Step> steps = migrationSetupSteps({spec});
    const Command move = visibleScript(R"(crm_resource --resource "$1" --move && crm_resource --wait
crm_resource --resource "$1" --clear)",
                                       {guest.name});
    for (const NodeName &target : {spec.nodes[1].name, spec.nodes[0].name})
        append(
            steps,
            {stepWithStateTests({.title = Message::tr("Move %1 to %2", {guest.name, target.text()}),
                                 .copies = CopyEffects::none()},
                                {{target, move}}, {}),
             recordMigrationStep(guest, target)});
    return steps;
}
} // namespace

Stage debianMigrationStage()
{
    return {.id = "migration",
            .title = Message::tr("Live migration"),
            .purpose = Message::tr("Sets up SSH between the nodes over the replication link, then "
                                   "migrates the guest in each direction."),
            .check = checkMigration,
            .plan = planMigration,
            .undo = undoMigration,
            .allSteps = allMigrationSteps};
}
} // namespace Core

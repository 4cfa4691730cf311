// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvemigrationstage.h"

#include "core/setup/pve/pvecommands.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/pve/pvegueststage.h"
#include "core/setup/setupjob.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString migrationRecord(const PveSetupGuest &guest, const NodeName &target)
{
    return guest.record("migration") + u'-' + target.text();
}

QStringList recordedMigrations(const SetupState &state)
{
    const std::optional<PveSetupGuest> guest = chosenPveGuest(state);
    QStringList records;
    for (const NodeName &node : state.spec.nodeNames()) {
        if (guest && !pveRecord(state, migrationRecord(*guest, node)).isEmpty())
            records << migrationRecord(*guest, node);
    }
    return records;
}

StageReport checkPveMigration(const SetupState &state)
{
    if (recordedMigrations(state).size() == 2)
        return {.state = StageState::Done, .summary = Message::tr("Tested in both directions")};
    if (const std::optional<StageReport> waiting = waitingForPveGuestReport(state))
        return *waiting;
    const NodeName source = chosenPveGuest(state).value_or(PveSetupGuest()).node;
    return withPveReadinessChecks(
        state,
        {.state = StageState::Ready,
         .summary
         = Message::tr("Migration to %1 not tested", {state.spec.peerOf(source).name.text()})});
}

void planPveMigration(const StageRequest &request, ActionPlan &plan)
{
    const SetupSpec &spec = request.state.spec;
    const PveSetupGuest guest = chosenPveGuest(request.state).value_or(PveSetupGuest());
    const NodeName &target = spec.peerOf(guest.node).name;
    plan.needs = UserRole::Operator; // same role as for any other migration
    addPveAction({.kind = VerbKind::Migrate, .target = target, .vmid = guest.id}, request.snapshot,
                 plan);
    plan.steps.push_back(pveRecordStep(spec, migrationRecord(guest, target), u"verified"_s));
}

void undoPveMigration(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Clear the test result");
    if (const QStringList records = recordedMigrations(request.state); !records.isEmpty())
        plan.steps.push_back(pveDeleteRecordsStep(request.state.spec, records));
}

std::vector<Step> allPveMigrationSteps(const SetupSpec &spec)
{
    const PveSetupGuest guest = newPveGuest(spec);
    if (guest.id == 0)
        return {};
    std::vector<Step> steps;
    for (const NodeName &source : spec.nodeNames()) {
        const QString target = spec.peerOf(source).name.text();
        steps.push_back(stepWithStateTests(
            {.title = Message::tr("Migrate %1 to %2", {guest.idText(), target}),
             .copies = CopyEffects::replicates({guest.id})},
            {{source, commandLine({u"ha-manager"_s, u"migrate"_s, guest.service(), target})}}, {}));
    }
    return steps;
}
} // namespace

QList<JobPart> extendPveJob(const Stage &stage, const StageRequest &request, ActionPlan &first)
{
    if (stage.plan != planPveMigration)
        return {};
    const PveSetupGuest guest = chosenPveGuest(request.state).value_or(PveSetupGuest());
    if (!pveRecord(request.state, migrationRecord(guest, guest.node)).isEmpty())
        return {};
    return {JobPart{&stage, reversedMigration(first, request.state.spec)}};
}

Stage pveMigrationStage()
{
    return {.id = "migration",
            .title = Message::tr("Live migration"),
            .purpose = Message::tr("Migrates the guest to the other node and back. A VM keeps "
                                   "running; a container is restarted."),
            .check = checkPveMigration,
            .plan = planPveMigration,
            .undo = undoPveMigration,
            .allSteps = allPveMigrationSteps};
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvedrillstage.h"

#include "core/action/steps/steps.h"
#include "core/setup/pve/pvecommands.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/pve/pvegueststage.h"
#include "core/setup/pve/pvemigrationstage.h"
#include "core/setup/pve/watchdogstage.h"
#include "core/setup/quorumstage.h"
#include "core/setup/setupdrill.h"

namespace Core
{
namespace
{
QString recordedDrill(const SetupState &state)
{
    const std::optional<PveSetupGuest> guest = chosenPveGuest(state);
    return guest ? pveRecord(state, guest->record("drill")) : QString();
}

void checkDrillIsSafe(const PveSetupGuest &guest, const SetupState &state, StageReport &report)
{
    const MachineSurvey &victim = state.of(guest.node);
    QStringList others = victim.values("running");
    others.removeAll(guest.idText());
    if (!others.isEmpty())
        report.block("setup.drill.guests",
                     Message::tr("The drill resets %1, which runs other guests: %2. Migrate them "
                                 "or shut them down first.",
                                 {guest.node.text(), others.join(u", ")}));
    if (!hasQuorumServerVote(state))
        report.block("setup.fence.quorum",
                     Message::tr("The other node would lose quorum. Restore the vote of the quorum "
                                 "server first."));

    report.findings << watchdogStage().check(state).findings;
}

StageReport checkPveDrill(const SetupState &state)
{
    StageReport report;
    const QStringList result = recordedDrill(state).split(u' ');
    if (const qint64 seconds = result.first().toUInt(); seconds > 0 && result.size() == 2) {
        report.note(
            "setup.drill.time",
            Message::tr("Measured: %1", {QDateTime::fromSecsSinceEpoch(result.last().toUInt())}));
        return report.withConclusion(StageState::Done, Message::tr("Failover in %1 s", {seconds}));
    }
    if (const std::optional<StageReport> waiting = waitingForPveGuestReport(state))
        return *waiting;
    if (pveMigrationStage().check(state).state != StageState::Done)
        return {.state = StageState::Waiting,
                .summary = Message::tr("Requires the migration test")};
    checkDrillIsSafe(chosenPveGuest(state).value_or(PveSetupGuest()), state, report);
    return withPveReadinessChecks(
        state, report.withConclusion(StageState::Ready, Message::tr("Failover not tested")));
}

void planPveDrill(const StageRequest &request, ActionPlan &plan)
{
    const PveSetupGuest guest = chosenPveGuest(request.state).value_or(PveSetupGuest());
    const auto record
        = [spec = request.state.spec, name = guest.record("drill")](const QString &seconds) {
              Step step = pveRecordStep(spec, name, seconds + QStringLiteral(" TIME"));
              step.execute = [=](Shell &shell) {
                  const QString time = QString::number(QDateTime::currentSecsSinceEpoch());
                  return runExpectingSuccess(shell, spec.nodes[0].name,
                                             pveRecordCommand(name, seconds + u' ' + time));
              };
              return step;
          };
    planMeasuredDrill(guest.node, request, record, plan);
}

void undoPveDrill(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Clear the test result");
    const std::optional<PveSetupGuest> guest = chosenPveGuest(request.state);
    if (guest && !recordedDrill(request.state).isEmpty())
        plan.steps.push_back(pveDeleteRecordsStep(request.state.spec, {guest->record("drill")}));
}

std::vector<Step> allPveDrillSteps(const SetupSpec &spec)
{
    return newPveGuest(spec).id == 0 ? std::vector<Step>()
                                     : manualDrillSteps(spec, "watch ha-manager status");
}

StageConfirmations pveDrillConfirmations(const SetupState &state)
{
    const std::optional<PveSetupGuest> guest = chosenPveGuest(state);
    if (guest && pveMigrationStage().check(state).state == StageState::Done)
        return {{guest->node.text()}};
    return bothNodesConfirmations(state);
}
} // namespace

Stage pveDrillStage()
{
    return {.id = "drill",
            .title = Message::tr("Failover drill"),
            .purpose = Message::tr("Resets the node that runs the guest, and measures the time "
                                   "until HA has started the guest on the other node."),
            .check = checkPveDrill,
            .plan = planPveDrill,
            .undo = undoPveDrill,
            .allSteps = allPveDrillSteps,
            .confirmations = pveDrillConfirmations};
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/drillstage.h"

#include "core/setup/debian/gueststage.h"
#include "core/setup/debian/migrationstage.h"
#include "core/setup/debian/migrationsteps.h"
#include "core/setup/debian/storagestage.h"
#include "core/setup/fencingstage.h"
#include "core/setup/fencingsteps.h"
#include "core/setup/setupdrill.h"
#include "core/setup/setupsteps.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto recordDrillScript
    = R"sh(crm_attribute --node "$1" --name binome-drill --update "$2 $3 $(date +%s)")sh";

Step recordDrillStep(const QString &guest, const NodeName &survivor, const QString &seconds)
{
    return stepWithStateTests(
        {.title = Message::tr("Record the test result in the CIB"),
         .copies = CopyEffects::none(),
         .timeout = 1min},
        {{survivor, visibleScript(recordDrillScript, {survivor.text(), guest, seconds})}},
        {{survivor,
          visibleScript(
              R"(crm_attribute --node "$1" --name binome-drill --query --quiet | grep "^$2 ")",
              {survivor.text(), guest}),
          Message::tr("The test was not recorded in the CIB.")}});
}

// Returns the newest drill record of the two nodes, split into "GUEST SECONDS TIME".
QStringList latestDrill(const SetupState &state)
{
    QStringList latest;
    for (const NodeName &node : state.spec.nodeNames()) {
        const QStringList record = state.of(node).value("drill").split(u' ');
        if (record.first() == FirstGuest(state.spec).name
            && record.value(2).toUInt() > latest.value(2).toUInt())
            latest = record;
    }
    return latest;
}

StageReport checkDrill(const SetupState &state)
{
    if (!FirstGuest(state.spec).isRequested)
        return notRequestedReport();
    StageReport report;
    if (const QStringList drill = latestDrill(state); !drill.isEmpty()) {
        report.note("setup.drill.time",
                    Message::tr("Last drill: %1. The time does not include the guest's own boot.",
                                {QDateTime::fromSecsSinceEpoch(drill[2].toUInt())}));
        return report.withConclusion(
            StageState::Done,
            Message::tr("Failover in %1", {std::chrono::seconds(drill[1].toUInt())}));
    }
    if (debianGuestStage().check(state).state != StageState::Done)
        return {.state = StageState::Waiting, .summary = Message::tr("Requires a running guest")};
    if (fencingStage().check(state).state != StageState::Done)
        return {.state = StageState::Waiting, .summary = Message::tr("Requires fencing")};
    if (debianStorageStage().check(state).state != StageState::Done)
        return {.state = StageState::Waiting,
                .summary = Message::tr("Requires replicated storage")};
    return report.withConclusion(StageState::Ready, Message::tr("Failover not tested"));
}

// The drill must not interrupt any guest other than the first.
void checkDrillTargetNode(const SetupState &state, const NodeName &victim, ActionPlan &plan)
{
    const FirstGuest guest(state.spec);
    const MachineSurvey &survey = state.of(victim);
    const PacemakerStatus status = survey.crmMon.value_or(PacemakerStatus());
    QStringList others = survey.values("running-domain");
    for (const PacemakerResource &resource : guestResources(status)) {
        if (resource.nodes.contains(victim))
            others << resource.id;
    }
    others.removeDuplicates();
    others.removeAll(guest.name);
    others.removeAll(guest.cloneId());
    if (!others.isEmpty())
        block(plan, "setup.drill.busy",
              Message::tr("%1 also runs %2. Move these resources to the other node first.",
                          {victim.text(), others.join(u", ")}));
}

void planDrill(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const FirstGuest guest(state.spec);
    const NodeName victim = hostOfGuest(state);
    const NodeName survivor = state.spec.peerOf(victim).name;
    checkDrillTargetNode(state, victim, plan);
    planMeasuredDrill(victim, request, std::bind_front(recordDrillStep, guest.name, survivor),
                      plan);
    if (!plan.blocked() && isSetupFenceDevice(state, victim) && isSetupFenceDevice(state, survivor))
        plan.steps.insert(plan.steps.begin(), verifyBmcsStep(state.spec, {}));
}

void undoDrill(const StageRequest &request, ActionPlan &plan)
{
    plan.title = Message::tr("Reset the failover drill");
    if (!request.state.isPairUp())
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    if (!latestDrill(request.state).isEmpty())
        plan.steps.push_back(clearMigrationTestStep(request.state.spec, u"binome-drill"_s));
}

std::vector<Step> allDrillSteps(const SetupSpec &spec)
{
    return FirstGuest(spec).isRequested ? manualDrillSteps(spec, "crm_mon -r")
                                        : std::vector<Step>();
}

StageConfirmations drillConfirmations(const SetupState &state)
{
    const StageState migration = debianMigrationStage().check(state).state;
    const bool guestStays = migration == StageState::Done || migration == StageState::Skipped;
    if (const NodeName host = hostOfGuest(state); guestStays && !host.isEmpty())
        return {{host.text()}};
    return bothNodesConfirmations(state);
}
} // namespace

Stage debianDrillStage()
{
    return {.id = "drill",
            .title = Message::tr("Failover drill"),
            .purpose = Message::tr("Crashes the node that runs the guest, and measures the time "
                                   "until the guest runs on the other node."),
            .check = checkDrill,
            .plan = planDrill,
            .undo = undoDrill,
            .allSteps = allDrillSteps,
            .confirmations = drillConfirmations};
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/teststages.h"

#include "core/setup/pve3/outletstage.h"
#include "core/setup/pve3/records.h"
#include "core/setup/pve3/vmstage.h"
#include "core/setup/pve3/vmsteps.h"
#include "core/setup/setupdrill.h"
#include "core/setup/setupjob.h"
#include "core/setup/setupsteps.h"

namespace Core::Pve3
{
using namespace Qt::StringLiterals;

namespace
{
Step runbookCommandStep(Message title, const NodeName &node, const QString &command)
{
    return stepWithStateTests({.title = std::move(title), .copies = CopyEffects::none()},
                              {{node, visibleScript(command.toUtf8().constData())}}, {});
}

QString migrationRecord(const SetupSpec &spec)
{
    return u"migrated-"_s + guestIdOf(spec);
}

StageReport checkMigration(const SetupState &state)
{
    const QString record = migrationRecord(state.spec);
    if (!readNodeRecord(state, state.spec.nodes[0].name, record).isEmpty()
        && !readNodeRecord(state, state.spec.nodes[1].name, record).isEmpty())
        return StageReport().withConclusion(StageState::Done,
                                            Message::tr("Tested in both directions"));
    if (const std::optional<StageReport> waiting = waitingForGuestReport(state))
        return *waiting;
    return StageReport().withConclusion(
        StageState::Ready,
        Message::tr("Migration to %1 not tested",
                    {state.spec.peerOf(guestHost(state)).name.text()}));
}

void planMigration(const StageRequest &request, ActionPlan &plan)
{
    const SetupSpec &spec = request.state.spec;
    const NodeName host = guestHost(request.state);
    const NodeName target = spec.peerOf(host).name;
    planActionWithRecord({.kind = VerbKind::Migrate,
                          .node = host,
                          .target = target,
                          .vmid = guestIdOf(spec).toInt()},
                         request,
                         recordStep(Message::tr("Record the test result"), {target},
                                    migrationRecord(spec), u"passed"_s),
                         plan);
}

std::vector<Step> allMigrationSteps(const SetupSpec &spec)
{
    std::vector<Step> steps;
    const QString id = guestIdOf(spec);
    for (const NodeName &node : id.isEmpty() ? QList<NodeName>() : spec.nodeNames()) {
        const QString target = spec.peerOf(node).name.text();
        steps.push_back(runbookCommandStep(Message::tr("Migrate guest %1 to %2", {id, target}),
                                           node, u"clusvcadm -M pvevm:%1 -m %2"_s.arg(id, target)));
    }
    return steps;
}

bool hasPassedNetworkDrill(const SetupState &state)
{
    return isRecorded(state, u"network-drill"_s);
}

StageReport checkDrill(const SetupState &state)
{
    StageReport report;
    if (!hasSecondMethods(state))
        report.note(
            "setup.drill.mains",
            Message::tr(
                "Unplugging the power cord is not tested, because failover would fail. The BMC "
                "also loses power, so fencing fails and no guest restarts until you confirm that "
                "the node is off. A second power supply or a switched PDU solves this problem."));
    if (hasPassedNetworkDrill(state) && isRecorded(state, u"power-drill"_s))
        return report.withConclusion(StageState::Done, Message::tr("Both failover tests passed"));
    if (const std::optional<StageReport> waiting = waitingForGuestReport(state))
        return *waiting;
    return report.withConclusion(StageState::Ready,
                                 hasPassedNetworkDrill(state)
                                     ? Message::tr("Power loss not tested")
                                     : Message::tr("Network loss not tested"));
}

void planDrills(const StageRequest &request, ActionPlan &plan)
{
    const bool isPower = hasPassedNetworkDrill(request.state);
    const NodeName victim = guestHost(request.state);
    planActionWithRecord(
        {.kind = isPower ? VerbKind::DrillPowerLoss : VerbKind::DrillNetworkLoss, .node = victim},
        request,
        recordStep(Message::tr("Record the test result"), {request.state.spec.peerOf(victim).name},
                   isPower ? u"power-drill"_s : u"network-drill"_s, u"passed"_s),
        plan);
    if (!plan.blocked())
        plan.steps.push_back(awaitManagerStep(victim));
}

std::vector<Step> allDrillSteps(const SetupSpec &spec)
{
    if (guestIdOf(spec).isEmpty())
        return {};
    const SetupNode &first = spec.nodes[0];
    const SetupNode &second = spec.nodes[1];
    const auto await = [](const SetupNode &survivor, const SetupNode &victim) {
        return runbookCommandStep(Message::tr("Wait for %1 to fence %2 and recover the HA guests",
                                              {survivor.name.text(), victim.name.text()}),
                                  survivor.name, u"clustat -i 2"_s);
    };
    return {runbookCommandStep(
                Message::tr("Test failover: disconnect the network of %1", {first.name.text()}),
                first.name, u"ip link set eth0 down"_s),
            await(second, first),
            runbookCommandStep(
                Message::tr("Test failover: power off %1", {second.name.text()}), first.name,
                u"ipmitool -I lanplus -L OPERATOR -H %1 -U %2 -a chassis power off"_s.arg(
                    second.bmcHost, second.bmcUser)),
            await(first, second)};
}

StageConfirmations failoverTestConfirmations(const SetupState &state)
{
    if (const NodeName host = guestHost(state); hasPassedNetworkDrill(state) && !host.isEmpty())
        return {{host.text()}};
    return bothNodesConfirmations(state);
}
} // namespace

QList<JobPart> extendMigrationJob(const Stage &stage, const StageRequest &request,
                                  ActionPlan &first)
{
    const SetupState &state = request.state;
    if (stage.check != checkMigration
        || !readNodeRecord(state, guestHost(state), migrationRecord(state.spec)).isEmpty())
        return {};
    return {JobPart{&stage, reversedMigration(first, state.spec)}};
}

Stage migrationTestStage()
{
    return {.id = "migration",
            .title = Message::tr("Live migration"),
            .purpose = Message::tr("Moves the running guest to the other node and back."),
            .check = checkMigration,
            .plan = planMigration,
            .undo = nullptr,
            .allSteps = allMigrationSteps};
}

Stage failoverTestStage()
{
    return {.id = "drill",
            .title = Message::tr("Failover drill"),
            .purpose = Message::tr(
                "Disconnects the network of the guest's node, then powers off its new node "
                "through the BMC, and measures each failover."),
            .check = checkDrill,
            .plan = planDrills,
            .undo = nullptr,
            .allSteps = allDrillSteps,
            .confirmations = failoverTestConfirmations};
}
} // namespace Core::Pve3

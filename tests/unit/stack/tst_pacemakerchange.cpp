// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/settledcluster.h"

using namespace Core;
using namespace PacemakerPair;
using namespace Qt::StringLiterals;

namespace
{
Verb verbOn(VerbKind kind, const QString &resource)
{
    return {.kind = kind, .vmid = idFromGuestName(resource)};
}

ActionPlan simulatedPlan(const Verb &verb, const QString &state, const QString &trial)
{
    const ActionPlan provisional = planVerb(verb, Outputs(state).snapshot());
    if (!provisional.query)
        return provisional;
    return provisional.query->complete(
        CommandOutput{.exitCode = 0, .out = captured(trial + u".trial"_s)});
}

// The healthy pair after the move of nfs, as the simulation printed it.
ClusterSnapshot afterMove(const QByteArray &before = "-", const QByteArray &after = "-")
{
    const QByteArray trial = captured(u"move-nfs.trial"_s);
    Outputs outputs;
    for (const NodeName &node : {n1, n2})
        outputs.byNode[node][u"crm-mon"_s]
            = trial.mid(trial.lastIndexOf("<pacemaker-result")).replace(before, after);
    return outputs.snapshot();
}

ActionPlan moveOfNfs()
{
    return simulatedPlan(verbOn(VerbKind::Migrate, u"nfs-ip"_s), u"healthy"_s, u"move-nfs"_s);
}
} // namespace

class TstPacemakerChange : public QObject
{
    Q_OBJECT
private slots:
    void aMemberMovesWithItsWholeGroup()
    {
        const ActionPlan plan = moveOfNfs();
        QVERIFY(!plan.query && !plan.blocked());
        QCOMPARE(plan.steps.at(0).info.preview, u"crm_resource --resource nfs --move --node n2"_s);
        QCOMPARE(findingText(plan.findings, "impact.moved"),
                 u"Will restart, with an outage: nfs-fs → n2, nfs-ip → n2"_s);
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
    }

    void aPromotableCloneMovesItsPromotedRole()
    {
        const ActionPlan plan
            = planVerb(verbOn(VerbKind::Migrate, u"db-clone"_s), Outputs().snapshot());
        QCOMPARE(plan.steps.at(0).info.preview,
                 u"crm_resource --resource db-clone --move --node n2 --promoted"_s);
        QVERIFY(planVerb(verbOn(VerbKind::Migrate, u"gateway-clone"_s), Outputs().snapshot())
                    .blocked());
    }

    void groupsClonesAndFenceDevicesCanBeDisabledByName()
    {
        for (const QString &name : {u"nfs"_s, u"gateway-clone"_s, u"fence-n1"_s}) {
            const ActionPlan plan
                = planVerb(verbOn(VerbKind::DisableService, name), Outputs().snapshot());
            QVERIFY2(!plan.blocked(), qPrintable(name));
            QCOMPARE(plan.confirmation.expected, name);
        }
        QVERIFY(planVerb(verbOn(VerbKind::DisableService, u"absent"_s), Outputs().snapshot())
                    .blocked());
    }

    void stoppingAFenceDeviceDoesNotPromiseAFailover()
    {
        const ActionPlan plan
            = planVerb(verbOn(VerbKind::DisableService, u"fence-n1"_s), Outputs().snapshot());
        QVERIFY(plan.changes.failoverUnpredicted);
        QVERIFY(findingText(plan.findings, "service.fenceDevice").contains(u"fence-n1"));
    }

    void aStopNamesItsDependents()
    {
        const ActionPlan plan = simulatedPlan(verbOn(VerbKind::DisableService, u"nfs-fs"_s),
                                              u"healthy"_s, u"stop-nfs-fs"_s);
        QCOMPARE(logText(plan.impact().text), u"Will stop without failover: nfs-fs, nfs-ip"_s);
        QVERIFY(findingText(plan.findings, "impact.unasked").endsWith(u": nfs-ip"));
        QVERIFY(plan.confirmation.stopsService);
    }

    void aStandbyThatStopsTheServiceNeedsConfirmation()
    {
        const ActionPlan plan
            = simulatedPlan({VerbKind::Maintenance, n1}, u"restricted"_s, u"standby-n1"_s);
        QVERIFY(findingText(plan.findings, "impact.unasked")
                    .endsWith(u"app, db-clone, db-ip, nfs-fs, nfs-ip, web"));
        QVERIFY((plan.confirmation
                 == Confirmation{.expected = u"n1"_s, .reason = true, .stopsService = true}));
    }

    void aMoveThatCannotWorkIsBlocked()
    {
        const ActionPlan plan
            = simulatedPlan(verbOn(VerbKind::Migrate, u"nfs"_s), u"restricted"_s, u"move-banned"_s);
        QVERIFY(plan.blocked() && plan.steps.empty());
        QVERIFY(findingText(plan.findings, "impact.impossible").contains(u"nfs-not-n2"));
    }

    void aFailedSimulationIsReported()
    {
        const ActionPlan provisional
            = planVerb(verbOn(VerbKind::Migrate, u"nfs"_s), Outputs().snapshot());
        const ActionPlan plan
            = provisional.query.value_or(PlanQuery()).complete(CommandOutput{.exitCode = 127});
        QVERIFY(!findingText(plan.findings, "impact.unknown").isEmpty());
        QCOMPARE(plan.steps.size(), 2U);
    }

    void aChangeThatTheSchemaRejectsIsBlocked()
    {
        const ActionPlan provisional
            = planVerb(verbOn(VerbKind::Migrate, u"db-clone"_s), Outputs().snapshot());
        const ActionPlan plan
            = provisional.query.value_or(PlanQuery()).complete(CommandOutput{.exitCode = 78});
        QVERIFY(plan.blocked() && plan.steps.empty());
        QVERIFY(findingText(plan.findings, "impact.invalid").contains(u"cibadmin --upgrade"));
    }

    void aMoveSucceedsOnceThePredictedStateIsReached()
    {
        SettledCluster cluster(afterMove());
        for (const Step &step : moveOfNfs().steps)
            QVERIFY(step.execute(cluster) && step.verify(cluster));
        QCOMPARE(cluster.sent.last(), u"--resource nfs --clear --node n2"_s);
    }

    void theStepFailsIfAnotherResourceStopsUnexpectedly()
    {
        SettledCluster cluster(afterMove(R"(<resource id="web")", R"(<resource id="other")"));
        const Expected<void> result = moveOfNfs().steps.at(0).execute(cluster);
        QVERIFY(!result);
        QVERIFY(logText(result.error().what).endsWith(u"web is stopped instead of on n2"));
    }

    // The cluster runs one transition and becomes idle, although a second one would change more.
    void theStateAfterTheFirstTransitionIsShownAndAccepted()
    {
        const QByteArray trial = captured(u"move-nfs.trial"_s);
        const qsizetype followUp = trial.indexOf("== follow-up");
        QByteArray interim = trial.mid(trial.lastIndexOf("<pacemaker-result"));
        const QByteArray running = R"(<resource id="web" )";
        const QByteArray stopped
            = R"(<resource id="web" resource_agent="ocf:pacemaker:Dummy" role="Stopped" active="false"/><resource id="other" )";
        interim.replace(running, stopped);
        const ActionPlan provisional
            = planVerb(verbOn(VerbKind::Migrate, u"nfs"_s), Outputs().snapshot());
        const ActionPlan plan
            = provisional.query.value_or(PlanQuery())
                  .complete(CommandOutput{.exitCode = 0,
                                          .out = trial.first(followUp) + "== interim\n" + interim
                                              + trial.sliced(followUp)});
        QVERIFY(findingText(plan.findings, "impact.unsettled").contains(u"web"));
        QVERIFY(findingText(plan.findings, "impact.unasked").endsWith(u": web"));
        SettledCluster cluster(afterMove(running, stopped));
        QVERIFY(plan.steps.at(0).execute(cluster));
    }

    void aFailedMoveEndsSoonAndLeavesNoConstraint()
    {
        SettledCluster cluster(Outputs().snapshot());
        const ActionPlan plan = moveOfNfs();
        const Expected<void> result = plan.steps.at(0).execute(cluster);
        QVERIFY(!result && result.error().kind == ErrorKind::CommandFailed);
        QVERIFY(cluster.waited < std::chrono::seconds(10));
        QVERIFY(plan.steps.at(1).info.isRecoveryStep && plan.steps.at(1).execute(cluster));
        QCOMPARE(cluster.sent.last(), u"--resource nfs --clear --node n2"_s);
    }

    void aBusyControllerIsNeitherDoneNorFailed()
    {
        SettledCluster cluster(afterMove());
        cluster.controller = "S_TRANSITION_ENGINE";
        const Expected<void> result = moveOfNfs().steps.at(0).execute(cluster);
        QVERIFY(!result && result.error().kind == ErrorKind::Unreachable);
    }

    void aFailCountCanBeCleanedUpWhileTheResourceRuns()
    {
        const Verb cleanup = verbOn(VerbKind::RecoverService, u"fragile"_s);
        QCOMPARE(planVerb(cleanup, Outputs(u"start-failed"_s).snapshot()).steps.at(0).info.preview,
                 u"crm_resource --resource fragile --cleanup"_s);
        QVERIFY(
            planVerb(verbOn(VerbKind::RecoverService, u"app"_s), Outputs().snapshot()).blocked());
    }

    void aFencePlanListsResourcesThatCannotRestart()
    {
        const ActionPlan plan
            = planVerb({VerbKind::Fence, n1}, Outputs(u"restricted"_s).snapshot());
        QVERIFY(findingText(plan.findings, "guests.lost").contains(u"db-ip"));
        QVERIFY(findingText(plan.findings, "guests.stop").isEmpty());
    }

    void aFenceWithoutADeviceIsBlocked()
    {
        Outputs outputs;
        QVERIFY(!planVerb({VerbKind::Fence, n1}, outputs.snapshot()).blocked());
        QByteArray &fencer = outputs.byNode[n2][u"pacemaker-fencer"_s];
        fencer = fencer.first(fencer.indexOf("== eligible"))
            + "== eligible n1\n0 fence devices found\n";
        const ActionPlan plan = planVerb({VerbKind::Fence, n1}, outputs.snapshot());
        QVERIFY(plan.blocked());
        QCOMPARE(findingText(plan.findings, "fence.device"), u"n2 has no fence device for n1"_s);
    }

    void aRebootPlanListsResourcesThatCannotRestart()
    {
        const ActionPlan plan
            = planVerb({VerbKind::RebootNode, n1}, Outputs(u"restricted"_s).snapshot());
        QVERIFY(findingText(plan.findings, "services.down").contains(u"nfs-ip"));
        QVERIFY(findingText(plan.findings, "services.move").isEmpty());
    }

    void armingIsBlockedWhileALiveNodeRunsResourcesOutsideTheCluster()
    {
        Outputs outputs;
        outputs.replace(R"(maintenance-mode="false")", R"(maintenance-mode="true")");
        QVERIFY(!planVerb({VerbKind::ArmHa, n1}, outputs.snapshot()).blocked());
        outputs.replace(R"(name="n2" id="2" online="true")", R"(name="n2" id="2" online="false")");
        QVERIFY(findingText(planVerb({VerbKind::ArmHa, n1}, outputs.snapshot()).findings,
                            "fencing.alive")
                    .contains(u"web"));
    }
};

BINOME_TEST(TstPacemakerChange)
#include "tst_pacemakerchange.moc"

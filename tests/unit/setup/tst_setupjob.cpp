// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/steps.h"
#include "core/parse/pacemaker.h"
#include "core/setup/setupjob.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/setup/drbdpairsample.h"
#include "tests/unit/setup/pvesample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using SetupSample::n1;
using SetupSample::n2;

namespace
{
// The survey and the monitored state before one plan.
struct SetupMoment {
    SetupState state;
    ClusterSnapshot snapshot = SetupSample::snapshot();

    SetupMoment &with(const char *fact, const char *onFirst, const char *onSecond)
    {
        StagePlans::setFact(state, n1, fact, QString::fromLatin1(onFirst));
        StagePlans::setFact(state, n2, fact, QString::fromLatin1(onSecond));
        return *this;
    }
    SetupMoment &with(const char *fact, const char *onBoth) { return with(fact, onBoth, onBoth); }

    const Stage &readyStage() const
    {
        const QList<Stage> &stages = platformOf(state).stages;
        return *std::ranges::find_if(stages, [this](const Stage &stage) {
            return checkStage(stage, state).state == StageState::Ready;
        });
    }

    ActionPlan job() const
    {
        const BmcPasswords passwords{{n1, Password("secret")}, {n2, Password("secret")}};
        ActionPlan plan = planJob(readyStage(), {state, snapshot, passwords});
        if (plan.query) { // in place of Pacemaker's simulation, which predicts a live migration
            plan.query.reset();
            for (GuestChange &guest : plan.changes.guests)
                guest.kind = GuestChangeKind::Migrates;
        }
        return plan;
    }
};

SetupMoment capturedMoment(const char *name)
{
    return {SetupSample::state(name)};
}

SetupMoment momentAfterNetwork()
{
    SetupMoment moment = capturedMoment("installed");
    moment.state.surveys[n1].facts[u"address"_s] << u"198.51.100.1 cross"_s;
    moment.state.surveys[n2].facts[u"address"_s] << u"198.51.100.2 cross"_s;
    return moment.with("replication-saved", "yes")
        .with("replication-ping", "yes")
        .with("replication-route", "cross");
}

SetupMoment momentWithGuestOn(const NodeName &host)
{
    SetupMoment moment{SetupSample::drbdPair("guest")};
    QByteArray status
        = QByteArray::fromBase64(parseSurveyFacts(SetupSample::captured("drbd-guest", n1))
                                     .value(u"pacemaker"_s)
                                     .value(0)
                                     .toLatin1());
    if (host == n2)
        status.replace("\"n1\"", "\"n0\"").replace("\"n2\"", "\"n1\"").replace("\"n0\"", "\"n2\"");
    PacemakerPair::Outputs outputs;
    for (const NodeName &node : {n1, n2}) {
        outputs.byNode[node][u"crm-mon"_s] = status;
        moment.state.surveys[node].crmMon = parseCrmMon(status).value();
    }
    moment.snapshot = outputs.snapshot();
    return moment;
}

SetupMoment momentWithKeys(const NodeName &host)
{
    return momentWithGuestOn(host)
        .with("migration-login", "yes")
        .with("guest-allow-migrate", "true");
}

// From two bare machines to the drill. States between two captures are edited captures.
QList<SetupMoment> wholeDebianSetup()
{
    const SetupMoment disks{SetupSample::drbdPair("disks")};
    SetupMoment withoutDrbd = disks;
    for (MachineSurvey &survey : withoutDrbd.state.surveys)
        survey.facts[u"program"_s].removeAll(u"drbdadm"_s);
    return {capturedMoment("bare"),
            capturedMoment("installed"),
            momentAfterNetwork(),
            capturedMoment("cluster"),
            capturedMoment("fenced").with("fence-test", ""),
            capturedMoment("fenced").with("fence-test", "", "192.0.2.12:623"),
            withoutDrbd,
            disks,
            SetupMoment(disks).with("group-free", "310378496").with("group-tags", "binome"),
            SetupMoment{SetupSample::drbdPair("storage")},
            momentWithGuestOn(n1),
            momentWithKeys(n1),
            momentWithKeys(n2).with("migration-test", "", "vm1 40"),
            momentWithKeys(n1).with("migration-test", "vm1 40")};
}

// The stage of each plan that the user confirms. An exclamation mark means a typed confirmation.
QStringList confirmationsOf(const QList<SetupMoment> &moments)
{
    QStringList confirmations;
    ActionPlan previous;
    for (const SetupMoment &moment : moments) {
        const ActionPlan plan = moment.job();
        const bool isTyped = plan.confirmation.kind == ConfirmationKind::TypeName;
        if (!jobCovers(previous, moment.readyStage(), plan))
            confirmations << QString::fromLatin1(moment.readyStage().id)
                    + (isTyped ? u"!"_s : u""_s);
        previous = plan;
    }
    return confirmations;
}
} // namespace

class TstSetupJob : public QObject
{
    Q_OBJECT
private slots:
    void twoBareMachinesTakeAtMostTenConfirmations()
    {
        QList<SetupMoment> moments = wholeDebianSetup();
        QCOMPARE(confirmationsOf(moments).join(u' '),
                 u"servers fencing fencing! fencing! storage storage! guest! migration drill!"_s);
        // The user enters the replication link only after the first stage.
        for (SetupNode &node : moments.first().state.spec.nodes)
            node.replicationAddress = node.replicationInterface = QString();
        QCOMPARE(confirmationsOf(moments).size(), 10);
    }

    void onlyAMeasuredDowntimeIsShown()
    {
        const auto summaryWith = [](const char *there, const char *back) {
            const SetupState state = momentWithKeys(n1).with("migration-test", there, back).state;
            return logText(checkStage(*stageNamed(u"migration"_s), state).summary);
        };
        QVERIFY(summaryWith("vm1 40", "vm1 75").contains(u"75"));
        QCOMPARE(summaryWith("vm1 40", "vm1 unknown"), u"Migration tested"_s);
    }

    void theConfirmationShowsTheLaterStepsAndWarnings()
    {
        const ActionPlan plan = SetupMoment{SetupSample::drbdPair("disks")}.job();
        QCOMPARE(plan.tables.size(), 1);
        QVERIFY(
            plan.tables.first().rows.contains(QList<Message>{message("Connect %1", {u"vm1"_s})}));
        QVERIFY(!PacemakerPair::findingText(plan.findings, "setup.storage.primaries").isEmpty());
    }

    void unannouncedStepsNeedANewConfirmation()
    {
        const ActionPlan confirmed = capturedMoment("installed").job();
        const Stage &stage = *stageNamed(u"cluster"_s);
        const auto coversAfter = [&](const std::function<void(ActionPlan &)> &change) {
            ActionPlan next = momentAfterNetwork().job();
            change(next);
            return jobCovers(confirmed, stage, next);
        };
        QVERIFY(coversAfter([](ActionPlan &plan) { plan.steps.pop_back(); }));
        QVERIFY(!coversAfter([](ActionPlan &plan) { warn(plan, "new", message("New")); }));
        QVERIFY(!coversAfter([](ActionPlan &plan) { plan.steps.push_back(plan.steps.back()); }));
        QVERIFY(!coversAfter([](ActionPlan &plan) { plan.title = message("Other"); }));
        QVERIFY(!coversAfter([](ActionPlan &plan) { plan.confirmation = {}; }));
        QVERIFY(!coversAfter([](ActionPlan &plan) { plan.changes.nodes[n1] = NodeChange::Joins; }));
        QVERIFY(!coversAfter([&](ActionPlan &plan) { plan.tables = confirmed.tables; }));
        QVERIFY(!coversAfter([](ActionPlan &plan) {
            plan.changes.guests[100] = {.kind = GuestChangeKind::Stops, .name = u"web"_s};
        }));
    }

    void onlyTheWindowInstallsIpmitoolEarly()
    {
        SetupMoment moment = capturedMoment("bare");
        moment.state.spec.nodes[1].bmcHost.clear();
        QCOMPARE(StagePlans::commandsOf(moment.job()).count(u"ipmitool"), 1);
        QVERIFY(!StagePlans::commandsOf(StagePlans::planOf(u"servers"_s, moment.state))
                     .contains(u"ipmitool"));
    }

    // A cancelled job would otherwise leave the stage done, and the BMCs undiscovered.
    void ipmitoolIsInstalledBeforeTheClusterPackages()
    {
        SetupMoment moment = capturedMoment("bare");
        for (SetupNode &node : moment.state.spec.nodes)
            node.bmcHost.clear();
        QStringList steps;
        const ActionPlan job = moment.job();
        for (const Step &step : job.steps)
            steps << logText(step.info.title) + (step.info.mayBeginEarly ? u", early"_s : u""_s);
        QCOMPARE(steps,
                 (QStringList{u"Install ipmitool on n1 to discover its BMC, early"_s,
                              u"Install ipmitool on n2 to discover its BMC, early"_s,
                              u"Install packages on n1"_s, u"Install packages on n2, early"_s}));
    }

    void proxmoxAnnouncesTheMigrationBack()
    {
        const PveSample::Pair pair("guest");
        const ActionPlan plan = planJob(pair.stage("migration"), {pair, pair.monitored.snapshot()});
        QVERIFY(logText(plan.title).endsWith(u"pve2"));
        QCOMPARE(plan.tables.size(), 1);
        QVERIFY(logText(plan.tables.first().title).endsWith(u"pve1"));
    }
};

BINOME_TEST(TstSetupJob)
#include "tst_setupjob.moc"

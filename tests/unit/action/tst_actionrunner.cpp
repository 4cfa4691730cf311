// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/actionrig.h"
#include "tests/unit/drbdsample.h"

#include <QTemporaryDir>
#include <QTest>

using namespace ActionTests;
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

class TstActionRunner : public QObject
{
    Q_OBJECT
private slots:
    void everyStepIsExecutedAndVerified();
    void theOutcomeDescribesTheNewState();
    void noSignalIsEmittedBeforeRunReturns();
    void planIsRebuiltBeforeRunning();
    void noCommandIsSentIfThePlanChanged();
    void aLateProbeIsNotAPlanChange();
    void noCommandIsSentIfThePlanIsBlocked();
    void blockedPlanWithoutStepsIsReportedAsBlocked();
    void planWithoutVerificationIsRefused();
    void wrongNameIsRefused();
    void anOverrideWithoutAReasonIsRefused();
    void theReasonIsOptionalWithoutAnOverride();
    void secondRunIsRefusedWithTheTitleOfTheFirst();
    void anotherRunCanStartAfterwards();
    void failedCommandEndsTheRun();
    void blockDevicesAreNotProbedDuringARun();
    void destroyingTheRunnerDoesNotBlock();
};

void TstActionRunner::everyStepIsExecutedAndVerified()
{
    Rig rig;
    QTemporaryDir folder;
    const QString file = folder.filePath(u"it's done"_s);
    const auto seen
        = [file](Shell &sh) { return doneBy(sh.run(node1, shell(u"test -e \"$1\""_s, {file}))); };
    rig.plan.steps = {
        step(
            u"touch"_s,
            [file](Shell &sh) { return doneBy(sh.run(node1, shell(u": >\"$1\""_s, {file}))); },
            seen),
        shellScriptStep(u"echo second; echo hidden >&2"_s),
    };
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
    QCOMPARE(run->outcome()->step, 1);
    QCOMPARE(rig.begun, QList<int>({0, 1}));
    QCOMPARE(rig.ended, QList<int>({0, 1}));
    QVERIFY(rig.lines.contains(u"second"_s));
    QVERIFY(rig.lines.contains(u"hidden"_s));
    QCOMPARE(rig.outputAt.last(), 1);
    QCOMPARE(rig.finished, 1);
    QVERIFY(!run->cancellable());
}

void TstActionRunner::theOutcomeDescribesTheNewState()
{
    Rig rig;
    rig.reach.snap = [] { return Sample::drbdCluster(); };
    rig.plan.verb = Verb{VerbKind::Migrate};
    rig.plan.verb->vmid = 100;
    rig.plan.steps = {step(u"move"_s, [](Shell &sh) {
        sh.reportProgress({message("migrated in 17 s, downtime 4 ms"), 1.0});
        return doneBy(sh.run(node1, shell(u"true"_s)));
    })};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(
        logText(run->outcome()->result),
        u"guest 100 is running on node1 (HA service: started); migrated in 17 s, downtime 4 ms"_s);
}

void TstActionRunner::noSignalIsEmittedBeforeRunReturns()
{
    Rig rig;
    const ActionRunPtr refused = rig.start({u"wrong"_s, {}});
    QVERIFY(!refused->outcome());
    QVERIFY(rig.waitForRunEnd(refused));
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    const ActionRunPtr run = rig.start();
    QVERIFY(!run->outcome());
    QCOMPARE(run->step(), -1);
    QVERIFY(rig.waitForRunEnd(run));
}

void TstActionRunner::planIsRebuiltBeforeRunning()
{
    Rig rig;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    rig.reach.holdFresh = true;
    const ActionRunPtr run = rig.start();
    QVERIFY(QTest::qWaitFor([&] { return rig.reach.freshAsked == 1; }, patience));
    QCOMPARE(rig.planned, 0);
    rig.reach.resolveFreshSnapshots();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(rig.planned, 1);
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
}

void TstActionRunner::noCommandIsSentIfThePlanChanged()
{
    Rig rig;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    rig.again = rig.plan;
    rig.again->title = message("do something else");
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Refused);
    QCOMPARE(run->outcome()->error->kind, ErrorKind::Stale);
    QCOMPARE(rig.changes, QList<Message>({message("do something else")}));
    QCOMPARE(rig.reach.transport(node1)->started, 0);
}

void TstActionRunner::aLateProbeIsNotAPlanChange()
{
    Rig rig;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    rig.again = rig.plan;
    rig.again->title = message("the guests running on node2 are unknown");
    rig.replanLimit = 1;
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
    QVERIFY(rig.changes.isEmpty());
}

void TstActionRunner::noCommandIsSentIfThePlanIsBlocked()
{
    Rig rig;
    Finding blocker;
    blocker.id = u"x"_s;
    blocker.severity = Severity::Blocker;
    rig.plan.findings = {blocker};
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Refused);
    QCOMPARE(run->outcome()->error->kind, ErrorKind::Refused);
    QCOMPARE(rig.reach.transport(node1)->started, 0);
}

void TstActionRunner::blockedPlanWithoutStepsIsReportedAsBlocked()
{
    Rig rig;
    Finding blocker;
    blocker.severity = Severity::Blocker;
    rig.plan.findings.push_back(blocker);
    const ActionRunPtr run = rig.start();
    QVERIFY(Rig::waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Refused);
    QCOMPARE(run->outcome()->error->kind, ErrorKind::Refused);
}

void TstActionRunner::planWithoutVerificationIsRefused()
{
    Rig rig;
    bool went = false;
    const auto execute = [&](Shell &) {
        went = true;
        return Expected<void>();
    };
    for (const auto &steps : {std::vector<Step>(), std::vector<Step>{step(u"x"_s, execute, {})}}) {
        rig.plan.steps = steps;
        const ActionRunPtr run = rig.start();
        QVERIFY(rig.waitForRunEnd(run));
        QCOMPARE(run->outcome()->kind, OutcomeKind::Refused);
    }
    QVERIFY(!went);
}

void TstActionRunner::wrongNameIsRefused()
{
    Rig rig;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    const ActionRunPtr run = rig.start({u"Node1"_s, {}});
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Refused);
    QCOMPARE(rig.reach.freshAsked, 0);
    QCOMPARE(rig.finished, 1);
}

void TstActionRunner::theReasonIsOptionalWithoutAnOverride()
{
    Rig rig;
    rig.plan.confirmation.reason = true;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    const ActionRunPtr run = rig.start({u"node1"_s, {}});
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
}

void TstActionRunner::anOverrideWithoutAReasonIsRefused()
{
    Rig rig;
    rig.plan.needs = UserRole::Administrator;
    rig.plan.confirmation.reason = true;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    const ActionRunPtr without = rig.start({u"node1"_s, u"  "_s});
    QVERIFY(rig.waitForRunEnd(without));
    QCOMPARE(without->outcome()->kind, OutcomeKind::Refused);
    const ActionRunPtr with = rig.start({u"node1"_s, u"it hangs"_s});
    QVERIFY(rig.waitForRunEnd(with));
    QCOMPARE(with->outcome()->kind, OutcomeKind::Done);
}

void TstActionRunner::secondRunIsRefusedWithTheTitleOfTheFirst()
{
    Rig rig;
    rig.reach.holdFresh = true;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    const ActionRunPtr first = rig.start();
    const ActionRunPtr second = rig.start();
    QVERIFY(rig.waitForRunEnd(second));
    QCOMPARE(second->outcome()->kind, OutcomeKind::Refused);
    QVERIFY(logText(second->outcome()->error->what).contains(u"do it"_s));
    rig.reach.resolveFreshSnapshots();
    QVERIFY(rig.waitForRunEnd(first));
    QCOMPARE(first->outcome()->kind, OutcomeKind::Done);
}

void TstActionRunner::anotherRunCanStartAfterwards()
{
    Rig rig;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    ActionRunPtr second;
    const ActionRunPtr first = rig.start();
    QObject::connect(first.get(), &ActionRun::finished, &rig.runner, [&] { second = rig.start(); });
    QVERIFY(QTest::qWaitFor([&] { return second && second->outcome(); }, patience));
    QCOMPARE(second->outcome()->kind, OutcomeKind::Done);
}

void TstActionRunner::failedCommandEndsTheRun()
{
    Rig rig;
    bool went = false;
    rig.plan.steps = {pointOfNoReturn(shellScriptStep(u"exit 3"_s)), step(u"never"_s, [&](Shell &) {
                          went = true;
                          return Expected<void>();
                      })};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Failed);
    QCOMPARE(run->outcome()->step, 0);
    QVERIFY(!went);
    QCOMPARE(rig.ended, QList<int>());
}

void TstActionRunner::blockDevicesAreNotProbedDuringARun()
{
    Rig rig;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(rig.reach.spared, QList<QList<NodeName>>({{node1}, {}}));
}

void TstActionRunner::destroyingTheRunnerDoesNotBlock()
{
    auto rig = std::make_unique<Rig>();
    rig->plan.steps = {pointOfNoReturn(
        step(u"x"_s, [](Shell &sh) { return doneBy(sh.run(node1, shell(u"exec sleep 100"_s))); }))};
    rig->plan.steps[0].info.timeout = 10'000s;
    const ActionRunPtr run = rig->start();
    QVERIFY(QTest::qWaitFor([&] { return rig->reach.transport(node1)->alive() == 1; }, patience));
    rig.reset();
    QVERIFY(!run->outcome() || run->outcome()->kind != OutcomeKind::Done);
}

BINOME_TEST(TstActionRunner)
#include "tst_actionrunner.moc"

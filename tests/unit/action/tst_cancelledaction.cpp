// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/actionrig.h"

#include <QTemporaryDir>
#include <QTest>

using namespace ActionTests;
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
// Runs until `file` exists. Recalling the step creates it.
Step recalledStep(const QString &file)
{
    Step made = pointOfNoReturn(step(u"x"_s, [file](Shell &sh) -> Expected<void> {
        bool recalled = false;
        const Expected<void> done = doneBy(
            sh.follow(node1, shell(u"while ! test -e \"$1\"; do sleep 0.01; done"_s, {file}),
                      [&](const QByteArray &) {
                          if (recalled || !sh.isAbortRequested())
                              return;
                          recalled = true;
                          static_cast<void>(sh.run(node1, shell(u": >\"$1\""_s, {file})));
                      }));
        if (done && recalled)
            return failure(ErrorKind::Cancelled, message("called back"));
        return done;
    }));
    made.info.abortCommand = u": >file"_s;
    return made;
}
} // namespace

// Cancelling or recalling an action, and up to which point that is possible.
class TstCancelledAction : public QObject
{
    Q_OBJECT
private slots:
    void anActionCanBeCancelledDuringPlanning();
    void cancelEndsTheRunningCommand();
    void cancelReportsTheEffectsOfEarlierSteps();
    void anActionCanBeCancelledDuringVerification();
    void cancelAfterThePointOfNoReturnHasNoEffect();
    void aStepCanBeRecalledAfterThePointOfNoReturn();
    void aRecallAppliesOnlyToTheRunningStep();
    void aClosedLinkDoesNotConfirmARecall();
    void drainStopsBetweenTwoGuests();
};

void TstCancelledAction::anActionCanBeCancelledDuringPlanning()
{
    Rig rig;
    rig.plan.steps = {shellScriptStep(u"true"_s)};
    rig.reach.holdFresh = true;
    const ActionRunPtr run = rig.start();
    QVERIFY(run->cancellable());
    run->cancel();
    QVERIFY(!run->cancellable());
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Cancelled);
    QCOMPARE(rig.reach.transport(node1)->started, 0);
}

void TstCancelledAction::cancelEndsTheRunningCommand()
{
    for (const int at : {0, 1}) {
        Rig rig;
        rig.plan.steps = {shellScriptStep(at == 0 ? u"cat"_s : u"true"_s),
                          shellScriptStep(at == 1 ? u"cat"_s : u"true"_s)};
        rig.plan.steps[size_t(at)] = step(u"hangs"_s, [](Shell &sh) {
            return doneBy(sh.run(node1, shell(u"echo here; exec sleep 100"_s)));
        });
        const ActionRunPtr run = rig.start();
        QVERIFY(QTest::qWaitFor(
            [&] { return rig.begun.contains(at) && rig.reach.transport(node1)->alive() == 1; },
            patience));
        run->cancel();
        QVERIFY(rig.waitForRunEnd(run));
        QCOMPARE(run->outcome()->kind, OutcomeKind::Cancelled);
        QCOMPARE(run->outcome()->step, at);
        QVERIFY(
            QTest::qWaitFor([&] { return rig.reach.transport(node1)->alive() == 0; }, patience));
    }
}

void TstCancelledAction::cancelReportsTheEffectsOfEarlierSteps()
{
    Rig rig;
    rig.plan.steps
        = {shellScriptStep(u"true"_s),
           step(u"hangs"_s,
                [](Shell &sh) { return doneBy(sh.run(node1, shell(u"exec sleep 100"_s))); }),
           shellScriptStep(u"true"_s)};
    rig.plan.steps.front().info.leftOnCancel = message("first file");
    rig.plan.steps.back().info.leftOnCancel = message("last file");
    const ActionRunPtr run = rig.start();
    QStringList notes;
    QObject::connect(run.get(), &ActionRun::noted, &rig.runner,
                     [&](const Finding &note) { notes << logText(note.text); });
    QVERIFY(QTest::qWaitFor([&] { return rig.begun.contains(1); }, patience));
    run->cancel();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(notes, QStringList{u"first file"_s});
}

void TstCancelledAction::anActionCanBeCancelledDuringVerification()
{
    Rig rig;
    rig.plan.steps = {step(u"x"_s, ok, [](Shell &sh) -> Expected<void> {
        while (sh.sleepFor(1000s)) { }
        return failure(ErrorKind::Cancelled, message("stopped"));
    })};
    rig.plan.steps[0].info.timeout = 10'000s;
    const ActionRunPtr run = rig.start();
    QVERIFY(QTest::qWaitFor([&] { return run->step() == 0; }, patience));
    run->cancel();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Cancelled);
}

void TstCancelledAction::cancelAfterThePointOfNoReturnHasNoEffect()
{
    Rig rig;
    QTemporaryDir folder;
    const QString file = folder.filePath(u"go"_s);
    rig.plan.steps = {pointOfNoReturn(step(u"x"_s, [file](Shell &sh) {
        return doneBy(
            sh.run(node1, shell(u"while ! test -e \"$1\"; do sleep 0.01; done"_s, {file})));
    }))};
    const ActionRunPtr run = rig.start();
    QVERIFY(QTest::qWaitFor([&] { return run->step() == 0; }, patience));
    QVERIFY(!run->cancellable());
    run->cancel();
    QFile go(file);
    QVERIFY(go.open(QIODevice::WriteOnly));
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
}

void TstCancelledAction::aStepCanBeRecalledAfterThePointOfNoReturn()
{
    Rig rig;
    QTemporaryDir folder;
    rig.plan.steps
        = {recalledStep(folder.filePath(u"go"_s)), pointOfNoReturn(shellScriptStep(u"true"_s))};
    const ActionRunPtr run = rig.start();
    QList<QString> notes;
    QObject::connect(run.get(), &ActionRun::noted, &rig.runner,
                     [&](const Finding &note) { notes << note.id; });
    QVERIFY(!run->recallable()); // nothing runs yet
    QVERIFY(QTest::qWaitFor([&] { return run->recallable(); }, patience));
    QVERIFY(!run->cancellable());
    run->recall();
    QVERIFY(!run->recallable());
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Cancelled);
    QCOMPARE(run->outcome()->step, 0);
    QCOMPARE(logText(run->outcome()->error->what), u"called back"_s);
    QCOMPARE(notes, QList<QString>{u"action.recall"_s}); // logged once
    QCOMPARE(rig.begun, QList<int>{0}); // no later step starts
}

void TstCancelledAction::aRecallAppliesOnlyToTheRunningStep()
{
    Rig rig;
    QTemporaryDir folder;
    const QString file = folder.filePath(u"go"_s);
    Step second = recalledStep(file);
    rig.plan.steps = {shellScriptStep(u"true"_s), second};
    const ActionRunPtr run = rig.start();
    run->recall(); // no effect before the first step
    QVERIFY(QTest::qWaitFor([&] { return run->step() == 1; }, patience));
    QVERIFY(run->recallable());
    QFile go(file);
    QVERIFY(go.open(QIODevice::WriteOnly));
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
}

// The session of an unresponsive machine is closed and reopened. That ends the command locally, but
// does not prove that it was cancelled on the node.
void TstCancelledAction::aClosedLinkDoesNotConfirmARecall()
{
    Rig rig;
    Step moving = pointOfNoReturn(step(
        u"x"_s, [](Shell &sh) { return doneBy(sh.run(node1, shell(u"exec sleep 100"_s))); },
        [](Shell &) -> Expected<void> {
            return failure(ErrorKind::Unreachable, message("not seen"));
        }));
    moving.info.abortCommand = u"true"_s;
    rig.plan.steps = {moving};
    const ActionRunPtr run = rig.start();
    QVERIFY(QTest::qWaitFor([&] { return rig.reach.transport(node1)->alive() == 1; }, patience));
    run->recall();
    rig.reach.transport(node1)->close();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::NotConfirmed);
}

// The running migration completes, and the next guest is not moved.
void TstCancelledAction::drainStopsBetweenTwoGuests()
{
    Rig rig;
    QTemporaryDir folder;
    const QString file = folder.filePath(u"go"_s);
    rig.plan.steps = {
        shellScriptStep(u"true"_s),
        pointOfNoReturn(
            step(u"x"_s,
                 [file](Shell &sh) {
                     return doneBy(sh.run(
                         node1, shell(u"while ! test -e \"$1\"; do sleep 0.01; done"_s, {file})));
                 })),
        pointOfNoReturn(shellScriptStep(u"true"_s)), pointOfNoReturn(shellScriptStep(u"true"_s))};
    for (size_t i = 1; i < rig.plan.steps.size(); ++i)
        rig.plan.steps[i].info.isSkippable = true;
    const ActionRunPtr run = rig.start();
    QVERIFY(QTest::qWaitFor([&] { return run->step() == 1; }, patience));
    QVERIFY(run->cancellable());
    run->cancel();
    QVERIFY(!run->cancellable());
    QFile go(file);
    QVERIFY(go.open(QIODevice::WriteOnly));
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Cancelled);
    QCOMPARE(run->outcome()->step, 2);
    QVERIFY(run->outcome()->error.has_value());
    QCOMPARE(rig.ended, QList<int>({0, 1}));
    QCOMPARE(rig.begun, QList<int>({0, 1}));
}

BINOME_TEST(TstCancelledAction)
#include "tst_cancelledaction.moc"

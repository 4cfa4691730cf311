// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/actionrig.h"

#include <QTest>

using namespace ActionTests;
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

// A step is done only once it is verified. Tests the outcome of steps with an unverified effect.
class TstUnseenEffect : public QObject
{
    Q_OBJECT
private slots:
    void unverifiedStepIsNotConfirmed();
    void theRollbackStepRunsAfterAnyFailure();
    void lostLinkAfterSendingIsNotConfirmed();
    void lostLinkIsIgnoredIfTheEffectIsVerified();
    void aStepThatSentNothingFails();
    void aStepFailsIfItsCommandCannotBeSent();
    void timedOutStepIsNotConfirmed();
    void aHungSnapshotDoesNotVerifyTheStep();
};

void TstUnseenEffect::unverifiedStepIsNotConfirmed()
{
    Rig rig;
    int sent = 0;
    rig.plan.steps = {step(
        u"x"_s,
        [&](Shell &) {
            ++sent;
            return Expected<void>();
        },
        [](Shell &) -> Expected<void> {
            return failure(ErrorKind::Timeout, message("still on"));
        })};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::NotConfirmed);
    QCOMPARE(logText(run->outcome()->error->what), u"still on"_s);
    QCOMPARE(sent, 1);
}

void TstUnseenEffect::theRollbackStepRunsAfterAnyFailure()
{
    Rig rig;
    int rollbackCount = 0;
    const auto conditionNotMetError = [](Shell &) -> Expected<void> {
        return failure(ErrorKind::Timeout, message("not seen"));
    };
    Step back = step(u"back"_s, [&rollbackCount](Shell &) {
        ++rollbackCount;
        return Expected<void>();
    });
    back.info.isRecoveryStep = true;
    rig.plan.steps = {step(u"before"_s, conditionNotMetError),
                      pointOfNoReturn(step(u"break"_s, ok)),
                      step(u"watch"_s, ok, conditionNotMetError),
                      step(u"go on"_s, ok),
                      back,
                      step(u"rest"_s, ok)};
    const ActionRunPtr early = rig.start();
    QVERIFY(rig.waitForRunEnd(early));
    QCOMPARE(rollbackCount, 0); // there is nothing to roll back yet
    rig.plan.steps.front() = step(u"before"_s, ok);
    rig.begun.clear();
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::NotConfirmed);
    QCOMPARE(run->outcome()->step, 2);
    QCOMPARE(rig.begun, QList<int>({0, 1, 2, 4}));
    QCOMPARE(rollbackCount, 1);
}

void TstUnseenEffect::lostLinkAfterSendingIsNotConfirmed()
{
    for (const bool final : {false, true}) {
        Rig rig;
        const auto conditionNotMetError = [](Shell &) -> Expected<void> {
            return failure(ErrorKind::Unreachable, message("not seen"));
        };
        Step one = step(
            u"x"_s, [](Shell &sh) { return doneBy(sh.run(node1, shell(u"exec sleep 100"_s))); },
            conditionNotMetError);
        one.info.timeout = 10'000s;
        rig.plan.steps = {final ? pointOfNoReturn(one) : one};
        const ActionRunPtr run = rig.start();
        QVERIFY(
            QTest::qWaitFor([&] { return rig.reach.transport(node1)->alive() == 1; }, patience));
        rig.reach.transport(node1)->drop();
        QVERIFY(rig.waitForRunEnd(run));
        QCOMPARE(run->outcome()->kind, OutcomeKind::NotConfirmed);
        QCOMPARE(run->outcome()->error->kind, ErrorKind::Unreachable);
        QCOMPARE(rig.reach.transport(node1)->started, 1);
    }
}

void TstUnseenEffect::lostLinkIsIgnoredIfTheEffectIsVerified()
{
    Rig rig;
    int sent = 0;
    rig.plan.steps = {pointOfNoReturn(step(u"x"_s, [&](Shell &sh) {
        ++sent;
        return doneBy(sh.run(node1, shell(u"exec sleep 100"_s)));
    }))};
    const ActionRunPtr run = rig.start();
    QVERIFY(QTest::qWaitFor([&] { return rig.reach.transport(node1)->alive() == 1; }, patience));
    rig.reach.transport(node1)->drop();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
    QCOMPARE(sent, 1);
}

void TstUnseenEffect::aStepThatSentNothingFails()
{
    Rig rig;
    rig.plan.steps = {pointOfNoReturn(shellScriptStep(u"true"_s))};
    rig.reach.transport(node1)->close();
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Failed);
    QCOMPARE(run->outcome()->error->kind, ErrorKind::Unreachable);
    QCOMPARE(rig.reach.transport(node1)->started, 0);
}

// The expected state may have held before the step: a guest that should be reset is running anyway.
void TstUnseenEffect::aStepFailsIfItsCommandCannotBeSent()
{
    for (const int places : {0, 1}) {
        Rig rig;
        rig.plan.steps = {step(u"x"_s, [](Shell &sh) {
            static_cast<void>(sh.run(node1, shell(u"true"_s))); // an earlier query
            return doneBy(sh.run(node1, shell(u"true"_s)));
        })};
        rig.reach.transport(node1)->setStreamLimit(places);
        const ActionRunPtr run = rig.start();
        QVERIFY(rig.waitForRunEnd(run));
        QCOMPARE(run->outcome()->kind, OutcomeKind::Failed);
        QCOMPARE(run->outcome()->error->kind, ErrorKind::Unreachable);
        QCOMPARE(rig.reach.transport(node1)->started, places);
    }
}

void TstUnseenEffect::timedOutStepIsNotConfirmed()
{
    Rig rig;
    const auto conditionNotMetError = [](Shell &) -> Expected<void> {
        return failure(ErrorKind::Timeout, message("not seen"));
    };
    rig.plan.steps = {pointOfNoReturn(step(
        u"x"_s, [](Shell &sh) { return doneBy(sh.run(node1, shell(u"exec sleep 100"_s))); },
        conditionNotMetError))};
    rig.plan.steps[0].info.timeout = 1s;
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::NotConfirmed);
    QCOMPARE(run->outcome()->error->kind, ErrorKind::Timeout);
}

void TstUnseenEffect::aHungSnapshotDoesNotVerifyTheStep()
{
    Rig rig;
    rig.plan.steps = {step(
        u"x"_s,
        [&](Shell &) {
            rig.reach.holdFresh = true;
            return Expected<void>();
        },
        [](Shell &sh) {
            static_cast<void>(sh.freshSnapshot());
            return Expected<void>(); // a step with a lax verification
        })};
    rig.plan.steps[0].info.timeout = 1s;
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::NotConfirmed);
    rig.reach.resolveFreshSnapshots();
}

BINOME_TEST(TstUnseenEffect)
#include "tst_unseeneffect.moc"

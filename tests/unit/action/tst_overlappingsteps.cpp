// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/actionrig.h"

#include <algorithm>
#include <atomic>

using namespace ActionTests;
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
// Returns false if the step was stopped or timed out first.
bool sleepUntilSet(Shell &sh, const std::atomic<bool> &reached)
{
    while (!reached) {
        if (!sh.sleepFor(5ms))
            return false;
    }
    return true;
}

tl::unexpected<Error> overlapTimeout()
{
    return failure(ErrorKind::Timeout, message("the other step was not seen"));
}

Step withEarlyStart(Step one)
{
    one.info.mayBeginEarly = true;
    return one;
}
} // namespace

class TstOverlappingSteps : public QObject
{
    Q_OBJECT
private slots:
    void theNextStepOverlapsTheRunningOne();
    void aStepWaitsUnlessItAllowsOverlap();
    void onlyOneStepRunsAhead();
    void aFailureCancelsTheNextStep();
    void aStopBetweenStepsWaitsForTheOverlappingStep();
};

void TstOverlappingSteps::theNextStepOverlapsTheRunningOne()
{
    Rig rig;
    std::atomic<bool> second = false;
    rig.plan.steps = {step(u"first"_s,
                           [&](Shell &sh) -> Expected<void> {
                               sh.allowNextStep();
                               if (!sleepUntilSet(sh, second))
                                   return overlapTimeout();
                               return doneBy(sh.run(node1, shell(u"echo rest"_s)));
                           }),
                      withEarlyStart(step(u"second"_s, [&](Shell &) -> Expected<void> {
                          second = true;
                          return {};
                      }))};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
    QCOMPARE(run->outcome()->step, 1);
    QCOMPARE(rig.begun, QList<int>({0, 1}));
    std::sort(rig.ended.begin(), rig.ended.end());
    QCOMPARE(rig.ended, QList<int>({0, 1}));
    const qsizetype line = rig.lines.indexOf(u"rest"_s);
    QVERIFY(line >= 0);
    // The output is attributed to its own step, although a later step has begun.
    QCOMPARE(rig.outputAt[line], 0);
}

void TstOverlappingSteps::aStepWaitsUnlessItAllowsOverlap()
{
    Rig rig;
    std::atomic<bool> verified = false;
    std::atomic<bool> first = false;
    rig.plan.steps = {step(
                          u"first"_s,
                          [&](Shell &sh) {
                              sh.allowNextStep();
                              return doneBy(sh.run(node1, shell(u"true"_s)));
                          },
                          [&](Shell &) -> Expected<void> {
                              verified = true;
                              return {};
                          }),
                      step(u"second"_s, [&](Shell &) -> Expected<void> {
                          first = verified.load();
                          return {};
                      })};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
    QVERIFY(first);
}

void TstOverlappingSteps::onlyOneStepRunsAhead()
{
    Rig rig;
    std::atomic<bool> second = false;
    std::atomic<bool> verified = false;
    std::atomic<bool> before = false;
    rig.plan.steps = {step(
                          u"first"_s,
                          [&](Shell &sh) -> Expected<void> {
                              sh.allowNextStep();
                              if (!sleepUntilSet(sh, second))
                                  return overlapTimeout();
                              return doneBy(sh.run(node1, shell(u"true"_s)));
                          },
                          [&](Shell &) -> Expected<void> {
                              verified = true;
                              return {};
                          }),
                      withEarlyStart(step(u"second"_s,
                                          [&](Shell &sh) -> Expected<void> {
                                              sh.allowNextStep();
                                              second = true;
                                              return {};
                                          })),
                      withEarlyStart(step(u"third"_s, [&](Shell &) -> Expected<void> {
                          before = verified.load();
                          return {};
                      }))};
    const ActionRunPtr run = rig.start();
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Done);
    QVERIFY(before);
}

void TstOverlappingSteps::aFailureCancelsTheNextStep()
{
    Rig rig;
    std::atomic<bool> second = false;
    std::atomic<bool> third = false;
    Step recalled = withEarlyStart(step(u"second"_s, [&](Shell &sh) -> Expected<void> {
        second = true;
        while (!sh.isAbortRequested()) {
            if (!sh.sleepFor(5ms))
                return overlapTimeout();
        }
        return failure(ErrorKind::Cancelled, message("called back: it stays where it was"));
    }));
    recalled.info.abortCommand = u"come back"_s;
    rig.plan.steps = {pointOfNoReturn(step(u"first"_s,
                                           [&](Shell &sh) -> Expected<void> {
                                               sh.allowNextStep();
                                               if (!sleepUntilSet(sh, second))
                                                   return overlapTimeout();
                                               return failure(ErrorKind::CommandFailed,
                                                              message("its rest failed"));
                                           })),
                      pointOfNoReturn(recalled), withEarlyStart(step(u"third"_s, [&](Shell &) {
                          third = true;
                          return Expected<void>();
                      }))};
    const ActionRunPtr run = rig.start();
    QStringList notes;
    connect(run.get(), &ActionRun::noted, this,
            [&notes](const Finding &note) { notes << logText(note.text); });
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Failed);
    QCOMPARE(run->outcome()->step, 0);
    QCOMPARE(logText(run->outcome()->error->what), u"its rest failed"_s);
    QVERIFY(notes.contains(u"called back: it stays where it was"_s));
    QVERIFY(rig.ended.isEmpty());
    QVERIFY(!third);
}

void TstOverlappingSteps::aStopBetweenStepsWaitsForTheOverlappingStep()
{
    Rig rig;
    std::atomic<bool> second = false;
    std::atomic<bool> stopped = false;
    const auto ahead = [&](Shell &sh) -> Expected<void> {
        sh.allowNextStep();
        return sleepUntilSet(sh, stopped) ? Expected<void>() : overlapTimeout();
    };
    Step last = withEarlyStart(step(u"third"_s, ok));
    last.info.isSkippable = true;
    rig.plan.steps
        = {pointOfNoReturn(step(u"first"_s, ok)),
           withEarlyStart(step(u"second"_s,
                               [&](Shell &sh) -> Expected<void> {
                                   second = true;
                                   return sleepUntilSet(sh, stopped) ? ahead(sh) : overlapTimeout();
                               })),
           last};
    const ActionRunPtr run = rig.start();
    QVERIFY(QTest::qWaitFor([&] { return second.load(); }, patience));
    run->cancel();
    stopped = true;
    QVERIFY(rig.waitForRunEnd(run));
    QCOMPARE(run->outcome()->kind, OutcomeKind::Cancelled);
    QCOMPARE(run->outcome()->step, 2);
    QCOMPARE(rig.ended, QList<int>({0, 1}));
}

BINOME_TEST(TstOverlappingSteps)
#include "tst_overlappingsteps.moc"

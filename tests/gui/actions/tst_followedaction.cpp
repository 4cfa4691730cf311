// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionsteps.h"
#include "gui/actions/actiontext.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/openaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QTest>

using namespace Core;
using namespace SheetTests;
using namespace Gui;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
StepProgress progress(double fraction)
{
    return {message("%1 of %2, %3", {Bytes{12 << 20}, Bytes{64 << 20}, Rate{3.0 * (1 << 20)}}),
            fraction};
}
} // namespace

// Tests how the sheet shows a running action, and how the user cancels it or stops waiting.
class TstFollowedAction : public QObject
{
    Q_OBJECT
private slots:
    void stepsShowTheirState();
    void progressIsShownWhileAStepRuns();
    void theWaitForTheEndStateIsExplained();
    void cancelIsOfferedUpToThePointOfNoReturn();
    void theUserCanStopWaitingForAStep();
    void abortingAWaitListsTheSkippedSteps();
    void stepsAfterAFailureAreSkipped();
    void aCancelledActionNamesItsRemainingChanges();
    void enterDoesNotConfirmAPlanThatJustChanged();
    void aRunningCommandIsCancelledOnce();
    void showsWhyACommandCannotBeCancelled();
    void closingLeavesTheActionRunning();
    void aSheetOpenedLateShowsEarlierOutput();
    void theFinalOutcomeIsShown_data();
    void theFinalOutcomeIsShown();
    void aChangedPlanNeedsANewConfirmation();
    void runOutputNeverShowsASecret();
};

void TstFollowedAction::stepsShowTheirState()
{
    Open open(FakeAction::destructive());
    FakeAction::Feed *feed = open.run();
    const QList<StepRow *> rows = open.sheet.findChild<ActionSteps *>()->rows();
    QCOMPARE(rows[0]->stateText(), u"waiting"_s);
    emit feed->stepBegan(0);
    open.clock.advance(3s);
    emit feed->stepEnded(0);
    emit feed->stepBegan(1);
    open.clock.advance(12s);
    emit feed->output(1, u"connecting"_s);
    emit feed->progressed(1, {});
    QCOMPARE(rows[0]->stateText(), u"done · 3.0 s"_s);
    QCOMPARE(rows[1]->stateText(), u"running · 12 s (timeout 30 s)"_s);
    QCOMPARE(rows[2]->stateText(), u"waiting"_s);
    const QString output = open.sheet.findChild<QPlainTextEdit *>()->toPlainText();
    QCOMPARE(output, u"# 2. Discard\nconnecting"_s);
}

void TstFollowedAction::progressIsShownWhileAStepRuns()
{
    Open open(FakeAction::destructive());
    FakeAction::Feed *feed = open.run();
    emit feed->stepBegan(2);
    emit feed->progressed(2, progress(0.25));
    auto *bar = open.sheet.findChild<ActionSteps *>()->rows()[2]->findChild<QProgressBar *>();
    QTRY_VERIFY(bar->isVisible());
    QCOMPARE(bar->value(), 250);
    QVERIFY(open.allText().contains(u"12.0 MiB of 64.0 MiB, 3.0 MiB/s"_s));
    emit feed->stepEnded(2);
    QVERIFY(!bar->isVisible());
}

void TstFollowedAction::theWaitForTheEndStateIsExplained()
{
    Open open(FakeAction::destructive());
    FakeAction::Feed *feed = open.run();
    const auto isExplained = [&open] {
        return std::ranges::any_of(open.sheet.findChildren<QLabel *>(), [](const QLabel *label) {
            return !label->isHidden() && label->text() == u"101 is stopped";
        });
    };
    emit feed->stepBegan(2);
    emit feed->stepEnded(2);
    emit feed->progressed(2, {Core::message("101 is stopped"), {}});
    QVERIFY(isExplained());
    emit feed->finished({Core::OutcomeKind::Done, 2, {}});
    QVERIFY(!isExplained());
}

void TstFollowedAction::cancelIsOfferedUpToThePointOfNoReturn()
{
    Open open(FakeAction::destructive());
    FakeAction::Feed *feed = open.run();
    emit feed->stepBegan(0);
    QVERIFY(open.button("stop")->isEnabled());
    feed->mayCancel = false;
    emit feed->stepBegan(1);
    QVERIFY(!open.button("stop")->isEnabled());
    QVERIFY(open.button("stop")->toolTip().contains(u"point of no return"_s));
    open.button("stop")->click();
    open.record->cancel();
    QCOMPARE(feed->cancelled, 0);

    Open early(FakeAction::destructive());
    FakeAction::Feed *running = early.run();
    emit running->stepBegan(0);
    QVERIFY2(early.why().contains(u"will not run: 2. Discard; 3. Follow the resync"_s),
             qPrintable(early.why()));
    early.button("stop")->click();
    QCOMPARE(running->cancelled, 1);
    QVERIFY(!early.button("stop")->isEnabled()); // it can be clicked only once
    QVERIFY(early.why().contains(u"Cancelling"_s));
}

void TstFollowedAction::theUserCanStopWaitingForAStep()
{
    Core::ActionPlan plan = FakeAction::destructive();
    plan.steps[2].info.mayStopWatching = true;
    Open open(plan);
    FakeAction::Feed *feed = open.run();
    emit feed->stepBegan(0);
    const QString cancels = open.button("stop")->text();
    emit feed->stepBegan(2);
    QVERIFY(open.button("stop")->text() != cancels);
    QVERIFY(open.why().contains(u"All commands were sent"_s));
    open.button("stop")->click();
    QCOMPARE(feed->cancelled, 1);
}

void TstFollowedAction::abortingAWaitListsTheSkippedSteps()
{
    Core::ActionPlan plan = FakeAction::destructive();
    plan.steps[1].info.mayStopWatching = true;
    Open open(plan);
    emit open.run()->stepBegan(1);
    QVERIFY2(open.why().contains(u"will not run: 3. Follow the resync"_s), qPrintable(open.why()));
}

void TstFollowedAction::stepsAfterAFailureAreSkipped()
{
    Open open(FakeAction::destructive());
    FakeAction::Feed *feed = open.run();
    emit feed->stepBegan(0);
    feed->end(OutcomeKind::Failed, 0);
    QCOMPARE(open.sheet.state(), ActionSheet::State::Ended);
    const QList<StepRow *> rows = open.sheet.findChild<ActionSteps *>()->rows();
    QVERIFY(rows[0]->stateText().startsWith(u"failed"_s));
    QCOMPARE(rows[1]->stateText(), u"skipped"_s);
    QCOMPARE(rows[2]->stateText(), u"skipped"_s);
    QVERIFY(!open.notice()->sentence().contains(u"Completed"_s));
}

void TstFollowedAction::aCancelledActionNamesItsRemainingChanges()
{
    Core::ActionPlan plan = FakeAction::destructive();
    plan.steps[0].info.effect.kind = EffectKind::Check;
    Open open(plan);
    open.run()->end(OutcomeKind::Cancelled, 2);
    QCOMPARE(open.notice()->sentence(), u"Completed steps (not rolled back): 2. Discard."_s);
}

void TstFollowedAction::enterDoesNotConfirmAPlanThatJustChanged()
{
    Open open(FakeAction::safe());
    FakeAction::Feed *feed = open.run();
    ActionPlan now = FakeAction::safe();
    now.steps.pop_back();
    emit feed->changed(now);
    feed->end(OutcomeKind::Refused);
    QVERIFY(open.sheet.isAwaitingConfirmation());
    QTest::keyClick(open.focus(), Qt::Key_Return);
    QCOMPARE(open.confirmed.size(), 0);
}

void TstFollowedAction::aRunningCommandIsCancelledOnce()
{
    Core::ActionPlan plan = FakeAction::safe();
    plan.steps[1].info.abortCommand = u"echo migrate_cancel | qm monitor 103"_s;
    Open open(plan);
    FakeAction::Feed *feed = open.run();
    emit feed->stepBegan(0);
    QVERIFY(open.button("recall")->isHidden());
    feed->mayRecall = true;
    feed->mayCancel = false;
    emit feed->stepBegan(1);
    QVERIFY(!open.button("recall")->isHidden());
    QVERIFY(open.button("stop")->isHidden());
    QVERIFY2(!open.why().contains(u"cannot be cancelled"_s), qPrintable(open.why()));
    QCOMPARE(open.button("recall")->toolTip(), plan.steps[1].info.abortCommand);
    open.button("recall")->click();
    QCOMPARE(feed->recalled, 1);
    QVERIFY(!open.button("recall")->isEnabled());
    open.record->recall();
    QCOMPARE(feed->recalled, 1);
    QVERIFY(open.why().contains(u"Cancelling the migration"_s));
    feed->end(Core::OutcomeKind::Cancelled, 1);
    QVERIFY(open.button("recall")->isHidden());
}

void TstFollowedAction::showsWhyACommandCannotBeCancelled()
{
    Core::ActionPlan plan = FakeAction::safe();
    plan.steps[0].info.notAbortableReason = Core::message("rgmanager runs it");
    plan.steps[0].info.pointOfNoReturn = true;
    Open open(plan);
    FakeAction::Feed *feed = open.run();
    emit feed->stepBegan(0);
    QVERIFY(open.button("recall")->isHidden());
    QVERIFY2(open.why().contains(u"cannot be cancelled: rgmanager runs it"_s),
             qPrintable(open.why()));
    QCOMPARE(open.why().count(u"cannot be cancelled"_s), 1);
}

void TstFollowedAction::closingLeavesTheActionRunning()
{
    Open open(FakeAction::destructive());
    const FakeAction::Feed *feed = open.run();
    QVERIFY(open.why().contains(u"The action continues"_s));
    QTest::keyClick(&open.sheet, Qt::Key_Escape);
    QVERIFY(!open.sheet.isVisible());
    QVERIFY(open.record->running());
    QCOMPARE(feed->cancelled, 0);
}

void TstFollowedAction::aSheetOpenedLateShowsEarlierOutput()
{
    Open open(FakeAction::destructive());
    FakeAction::Feed *feed = open.run();
    emit feed->stepBegan(0);
    emit feed->output(0, u"first line"_s);
    emit feed->stepEnded(0);
    Open late(open.record->plan());
    late.sheet.follow(*open.record);
    QCOMPARE(late.sheet.findChild<ActionSteps *>()->rows()[0]->stateText().left(4), u"done"_s);
    QVERIFY(late.allText().contains(u"first line"_s));
    feed->end(OutcomeKind::Done);
    QCOMPARE(late.notice()->tone(), Tone::Ok);
}

void TstFollowedAction::theFinalOutcomeIsShown_data()
{
    QTest::addColumn<OutcomeKind>("kind");
    QTest::addColumn<Tone>("tone");
    QTest::addColumn<QString>("headline");
    QTest::addColumn<bool>("again");
    QTest::newRow("done") << OutcomeKind::Done << Tone::Ok << u"Done and verified"_s << false;
    QTest::newRow("not confirmed") << OutcomeKind::NotConfirmed << Tone::Warning
                                   << u"Not confirmed: step 2, Discard"_s << true;
    QTest::newRow("failed") << OutcomeKind::Failed << Tone::Bad << u"Failed: step 2, Discard"_s
                            << true;
    QTest::newRow("cancelled") << OutcomeKind::Cancelled << Tone::Neutral
                               << u"Cancelled at step 2, Discard"_s << true;
    QTest::newRow("refused") << OutcomeKind::Refused << Tone::Warning
                             << u"Refused: nothing was sent"_s << true;
    QTest::newRow("unknown") << OutcomeKind::Unknown << Tone::Unknown << u"Result unknown"_s
                             << true;
}

void TstFollowedAction::theFinalOutcomeIsShown()
{
    QFETCH(const OutcomeKind, kind);
    QFETCH(const Tone, tone);
    QFETCH(const QString, headline);
    QFETCH(const bool, again);
    Open open(FakeAction::destructive());
    FakeAction::Feed *feed = open.run();
    emit feed->stepBegan(1);
    const Error error{ErrorKind::Refused, message("node9 holds the lock"), {}};
    feed->end(kind, 1, kind == OutcomeKind::Done ? std::nullopt : std::optional(error));
    QVERIFY(open.notice()->isVisible());
    QCOMPARE(open.notice()->tone(), tone);
    QCOMPARE(open.notice()->headline(), headline);
    QCOMPARE(open.button("again")->isVisible(), again);
    QVERIFY(!open.button("stop")->isVisible());
    QVERIFY(!open.button("confirm")->isVisible());
    if (kind == OutcomeKind::Refused || kind == OutcomeKind::NotConfirmed)
        QVERIFY(open.notice()->sentence().startsWith(u"node9 holds the lock."_s));
    if (kind == OutcomeKind::NotConfirmed)
        QVERIFY(open.notice()->sentence().contains(u"Check the output and node1, node2"_s));
}

void TstFollowedAction::aChangedPlanNeedsANewConfirmation()
{
    Open open(FakeAction::destructive());
    open.child<QLineEdit>("typedName")->setText(u"node2"_s);
    FakeAction::Feed *feed = open.run();
    ActionPlan now = FakeAction::destructive();
    now.findings[1].text = message("Writes of node2 and of guest 101 are lost");
    now.steps.erase(now.steps.begin());
    emit feed->changed(now);
    feed->end(OutcomeKind::Refused, -1, Error{ErrorKind::Stale, message("it changed"), {}});
    QVERIFY(open.sheet.isAwaitingConfirmation());
    QCOMPARE(open.notice()->headline(), u"The plan changed: nothing was sent"_s);
    const QString text = open.allText();
    QVERIFY(text.contains(u"new or changed"_s));
    QVERIFY(text.contains(u"Removed: Writes of node2 are lost"_s));
    QVERIFY(text.contains(u"Removed: Disconnect"_s));
    // The name was typed for the previous plan.
    QVERIFY(open.child<QLineEdit>("typedName")->text().isEmpty());
    QVERIFY(!open.why().isEmpty());
    open.child<QLineEdit>("typedName")->setText(u"node2"_s);
    open.child<QLineEdit>("reason")->setText(u"still"_s);
    open.sheet.confirm();
    QCOMPARE(open.confirmed.size(), 1);
    QVERIFY(open.confirmed.first().first().value<ActionPlan>().sameAs(now));
}

void TstFollowedAction::runOutputNeverShowsASecret()
{
    Open open(FakeAction::destructive());
    FakeAction::Feed *feed = open.run();
    emit feed->stepBegan(0);
    emit feed->output(0, u"fence_ipmilan passwd=s3cret ok"_s);
    emit feed->output(0, u"  shared-secret \"s3cret\";"_s);
    QVERIFY(!open.allText().contains(u"s3cret"_s));
    QVERIFY(open.allText().contains(u"passwd=***"_s));
}

BINOME_TEST(TstFollowedAction)
#include "tst_followedaction.moc"

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/sheethost.h"
#include "gui/base/actionnotice.h"
#include "gui/window/mainwindow.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QString cluster = u"pve-ha"_s;

Planner constantPlanner(const ActionPlan &plan)
{
    return [plan](const ClusterSnapshot &) { return plan; };
}

struct Desk {
    explicit Desk(bool engine = true) : facts(SampleCluster::splitBrain()), window(theme)
    {
        window.addCluster(cluster, facts, engine ? &actions : nullptr);
        window.show();
    }
    ActionCenter &center() { return window.actionCenter(); }
    ActionSheet *presentPlan(const ActionPlan &plan)
    {
        return center().presentPlan(cluster, constantPlanner(plan));
    }
    Gui::Theme theme;
    SampleCluster::Source facts;
    FakeAction::Source actions;
    MainWindow window;
};
} // namespace

class TstActionCenter : public QObject
{
    Q_OBJECT
private slots:
    void aPlanUsesTheCurrentSnapshot();
    void aConfirmedPlanStartsWithTheTypedInput();
    void withoutAnEngineTheReasonIsShown();
    void aSecondPlanReplacesTheFirst();
    void switchingClustersClosesTheSheet();
    void aLatePlanDoesNotTakeTheFocus();
    void theOutcomeShowsTheMeasuredOutage();
    void aGuestStoppedByThePlanIsNotReportedAsUnconfirmed();
    void aNewSnapshotUpdatesTheOpenPlan();
    void aPlanThatChangedCanBeConfirmedAgain();
    void reportsAGuestLeftStoppedByAFailedAction();
    void closingTheClusterClosesItsSheet();
    void closingDuringAnActionAsksFirst();
    void aSuspendedDialogWaitsForTheAction();
};

void TstActionCenter::aPlanUsesTheCurrentSnapshot()
{
    Desk desk;
    quint64 seen = 0;
    desk.facts.publish(SampleCluster::splitBrain());
    desk.center().presentPlan(cluster, [&](const ClusterSnapshot &snapshot) {
        seen = snapshot.revision;
        return FakeAction::safe();
    });
    QCOMPARE(seen, desk.facts.snapshot()->revision);
    QVERIFY(!desk.center().presentPlan(u"another"_s, constantPlanner(FakeAction::safe())));
}

void TstActionCenter::aConfirmedPlanStartsWithTheTypedInput()
{
    Desk desk;
    ActionSheet *sheet = desk.presentPlan(FakeAction::destructive());
    sheet->findChild<QLineEdit *>(u"typedName"_s)->setText(u"node2"_s);
    sheet->findChild<QLineEdit *>(u"reason"_s)->setText(u" old copy "_s);
    sheet->findChild<QPushButton *>(u"confirm"_s)->click();
    QCOMPARE(desk.actions.plans.size(), 1);
    QVERIFY(desk.actions.plans.first().sameAs(FakeAction::destructive()));
    QCOMPARE(desk.actions.approvals.first().typed, u"node2"_s);
    QCOMPARE(desk.actions.approvals.first().reason, u"old copy"_s);
    sheet->confirm(); // already running
    QCOMPARE(desk.actions.plans.size(), 1);
}

void TstActionCenter::withoutAnEngineTheReasonIsShown()
{
    Desk desk(false);
    ActionSheet *sheet = desk.presentPlan(FakeAction::safe());
    QVERIFY(!sheet->findChild<QPushButton *>(u"confirm"_s)->isEnabled());
    sheet->confirm();
    QVERIFY(sheet->disabledReason().contains(u"not live"_s));
    QCOMPARE(desk.center().records().size(), 0);
}

void TstActionCenter::aSecondPlanReplacesTheFirst()
{
    Desk desk;
    QVERIFY(!desk.center().host().isVisible());
    ActionSheet *first = desk.presentPlan(FakeAction::destructive());
    first->findChild<QLineEdit *>(u"typedName"_s)->setText(u"node2"_s);
    ActionSheet *second = desk.presentPlan(FakeAction::destructive());
    QVERIFY(!first->isVisible());
    QVERIFY(second->isVisible());
    QCOMPARE(second->window(), &desk.window);
    first->confirm();
    second->confirm(); // the name was typed for the first plan
    QCOMPARE(desk.actions.plans.size(), 0);
    second->close();
    QVERIFY(!desk.center().host().isVisible());
}

void TstActionCenter::switchingClustersClosesTheSheet()
{
    SampleCluster::Source otherFacts(SampleCluster::healthy());
    Desk desk;
    desk.window.addCluster(u"other"_s, otherFacts);
    ActionSheet *sheet = desk.presentPlan(FakeAction::safe());
    QCOMPARE(desk.window.currentCluster(), cluster);
    QVERIFY(sheet->isVisible());
    desk.window.setCurrentCluster(u"other"_s);
    QVERIFY(!desk.center().sheet());
    sheet->confirm();
    QCOMPARE(desk.actions.plans.size(), 0);
}

void TstActionCenter::aLatePlanDoesNotTakeTheFocus()
{
    Desk desk;
    ActionSheet *sheet = desk.presentPlan(FakeAction::safe());
    QCOMPARE(desk.window.focusWidget()->objectName(), u"confirm"_s);
    auto *elsewhere = new QLineEdit(&desk.window);
    elsewhere->show();
    elsewhere->setFocus();
    sheet->complete(FakeAction::safe());
    QCOMPARE(desk.window.focusWidget(), elsewhere);
}

void TstActionCenter::theOutcomeShowsTheMeasuredOutage()
{
    const Gui::Theme theme;
    Testing::FakeClock clock;
    SampleCluster::Source facts(SampleCluster::splitBrain());
    FakeAction::Source actions;
    QWidget window;
    ActionCenter center(theme, clock, window);
    center.add(cluster, facts, &actions);
    ActionPlan plan = FakeAction::safe();
    plan.changes.guests.insert(103, {GuestChangeKind::Restarts, u"103"_s});
    ActionSheet *sheet = center.presentPlan(cluster, constantPlanner(plan));
    sheet->confirm();
    clock.advance(std::chrono::seconds(5));
    ClusterSnapshot down = SampleCluster::splitBrain();
    down.machines[SampleCluster::node(2)].running.value->ids.clear();
    down.machines[SampleCluster::node(2)].vms.value->first().state = GuestState::Stopped;
    facts.publish(down);
    actions.feed->end(OutcomeKind::Done);
    const auto *notice = sheet->findChild<ActionNotice *>();
    QVERIFY(notice->sentence().contains(u"The restart of 103 build is not confirmed"_s));
    clock.advance(std::chrono::seconds(40));
    facts.publish(SampleCluster::splitBrain());
    QVERIFY2(notice->sentence().contains(u"103 build was down for about 40"_s),
             qPrintable(notice->sentence()));
}

void TstActionCenter::aGuestStoppedByThePlanIsNotReportedAsUnconfirmed()
{
    Desk desk;
    ActionPlan plan = FakeAction::safe();
    plan.changes.guests.insert(103, {GuestChangeKind::Stops, u"103"_s});
    ActionSheet *sheet = desk.presentPlan(plan);
    sheet->confirm();
    ClusterSnapshot down = SampleCluster::splitBrain();
    down.machines[SampleCluster::node(2)].running.value->ids.clear();
    down.machines[SampleCluster::node(2)].vms.value->first().state = GuestState::Stopped;
    desk.facts.publish(down);
    desk.actions.feed->end(OutcomeKind::Done);
    const QString outcome = sheet->findChild<ActionNotice *>()->sentence();
    QVERIFY2(outcome.contains(u"The cluster was checked"_s), qPrintable(outcome));
    QVERIFY2(!outcome.contains(u"not confirmed"_s), qPrintable(outcome));
}

void TstActionCenter::reportsAGuestLeftStoppedByAFailedAction()
{
    Desk desk;
    ActionSheet *sheet = desk.presentPlan(FakeAction::safe());
    sheet->confirm();
    ClusterSnapshot now = SampleCluster::splitBrain();
    now.machines[SampleCluster::node(2)].running.value->ids.clear();
    now.machines[SampleCluster::node(2)].vms.value->first().state = GuestState::Stopped;
    desk.facts.publish(now);
    auto *start = sheet->findChild<QPushButton *>(u"start"_s);
    QVERIFY(!start->isVisible()); // the action may still restart it
    desk.actions.feed->end(OutcomeKind::Failed, 1);
    QVERIFY(start->isVisible());
    QVERIFY2(start->text().contains(u"103"_s), qPrintable(start->text()));
    QVERIFY(sheet->findChild<ActionNotice *>()->sentence().contains(u"103 build"_s));
    desk.facts.publish(SampleCluster::splitBrain()); // the guest is running again
    QVERIFY(!start->isVisible());
    desk.facts.publish(now);
    start->click();
    QCOMPARE(desk.center().sheet()->plan().verb->vmid, 103);
}

void TstActionCenter::aNewSnapshotUpdatesTheOpenPlan()
{
    Desk desk;
    bool moved = false;
    ActionSheet *sheet = desk.center().presentPlan(cluster, [&](const ClusterSnapshot &) {
        return moved ? FakeAction::blocked() : FakeAction::safe();
    });
    QVERIFY(sheet->disabledReason().isEmpty());
    moved = true;
    desk.facts.publish(SampleCluster::healthy());
    QVERIFY(!sheet->disabledReason().isEmpty());
    sheet->confirm();
    QCOMPARE(desk.actions.plans.size(), 0);
    moved = false;
    desk.facts.publish(SampleCluster::splitBrain());
    QVERIFY(sheet->disabledReason().isEmpty());
}

void TstActionCenter::aPlanThatChangedCanBeConfirmedAgain()
{
    Desk desk;
    ActionSheet *sheet = desk.presentPlan(FakeAction::safe());
    sheet->confirm();
    ActionPlan now = FakeAction::safe();
    now.steps.pop_back();
    emit desk.actions.feed->changed(now);
    desk.actions.feed->end(OutcomeKind::Refused);
    QVERIFY(sheet->isAwaitingConfirmation());
    sheet->confirm();
    QCOMPARE(desk.actions.plans.size(), 2);
    QVERIFY(desk.actions.plans.last().sameAs(now));
    QCOMPARE(desk.center().records().size(), 2);
    QCOMPARE(desk.center().running(), 1);
}

void TstActionCenter::closingTheClusterClosesItsSheet()
{
    Desk desk;
    QPointer<ActionSheet> running = desk.presentPlan(FakeAction::safe());
    running->confirm();
    desk.window.removeCluster(cluster);
    QTRY_VERIFY(!running);
    QCOMPARE(desk.center().records().size(), 0);
    QVERIFY(!desk.actions.feed);
}

void TstActionCenter::closingDuringAnActionAsksFirst()
{
    Desk desk;
    const QSignalSpy closing(&desk.window, &MainWindow::closeClusterRequested);
    desk.presentPlan(FakeAction::safe())->confirm();
    QVERIFY(!desk.window.close());
    desk.window.closeCurrent();
    auto boxes = desk.window.findChildren<QMessageBox *>();
    boxes.removeIf([](const QMessageBox *box) { return !box->isVisible(); });
    QCOMPARE(boxes.size(), 1); // only the last close request prompts
    QVERIFY(boxes[0]->text().contains(logText(FakeAction::safe().title)));
    QVERIFY(boxes[0]->defaultButton() == boxes[0]->escapeButton()); // defaults to not closing
    for (QAbstractButton *button : boxes[0]->buttons()) {
        if (button != boxes[0]->defaultButton())
            button->click();
    }
    QTRY_COMPARE(closing.size(), 1);
    desk.actions.feed->end(OutcomeKind::Done);
    QVERIFY(desk.window.close());
}

void TstActionCenter::aSuspendedDialogWaitsForTheAction()
{
    Desk desk;
    QWidget dialog;
    ActionSheet *sheet = desk.presentPlan(FakeAction::safe());
    desk.center().host().suspend(dialog);
    sheet->confirm();
    sheet->close();
    QVERIFY(!dialog.isVisible());
    desk.actions.feed->end(OutcomeKind::Done);
    QVERIFY(dialog.isVisible());
}

BINOME_TEST(TstActionCenter)
#include "tst_actioncenter.moc"

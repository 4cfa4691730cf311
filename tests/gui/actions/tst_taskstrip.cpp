// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/journal.h"
#include "gui/actions/journalpanel.h"
#include "gui/actions/taskline.h"
#include "gui/actions/tasklist.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QMenu>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const QString cluster = u"pve-ha"_s;
const Error unreachable{ErrorKind::Unreachable, message("BMC unreachable"), {}};

struct Desk {
    Desk() : facts(SampleCluster::healthy()), window(theme)
    {
        window.addCluster(cluster, facts, &actions);
        window.show();
    }
    ActionCenter &center() { return window.actionCenter(); }
    FakeAction::Feed *runAndCloseSheet(const ActionPlan &plan = FakeAction::safe())
    {
        ActionSheet *sheet
            = center().presentPlan(cluster, [plan](const ClusterSnapshot &) { return plan; });
        sheet->confirm();
        sheet->close();
        return actions.feed;
    }
    TaskLine *current() { return window.findChild<TaskLine *>(u"currentTask"_s); }
    TaskLine *unresolved() { return window.findChild<TaskLine *>(u"unresolvedTask"_s); }
    QToolButton *button(const QString &name) { return window.findChild<QToolButton *>(name); }
    Gui::Theme theme;
    SampleCluster::Source facts;
    FakeAction::Source actions;
    MainWindow window;
};

struct AuditLog {
    AuditLog() : journal(folder.filePath(u"journal.db"_s)) { }
    static JournalEntry entry(const char *title, const QString &of = cluster)
    {
        return {.cluster = of, .at = QDateTime::currentDateTimeUtc(), .title = message(title)};
    }
    void write(const JournalEntry &entry, OutcomeKind kind)
    {
        const qint64 id = journal.recordIntent(entry).result().value_or(0);
        journal.recordFinalOutcome(id, {kind, 0, {}}, entry.at).waitForFinished();
    }
    // The unresolved tasks that a restarted program finds.
    QStringList afterRestart()
    {
        TaskList tasks;
        QSignalSpy restored(&tasks, &TaskList::changed);
        tasks.setAuditLog(cluster, journal);
        if (!restored.wait())
            return {u"not read"_s};
        QStringList titles;
        for (const Task &task : tasks.unresolved())
            titles << rendered(task.title);
        return titles;
    }
    QTemporaryDir folder;
    Journal journal;
};
} // namespace

class TstTaskStrip : public QObject
{
    Q_OBJECT
private slots:
    void aColleaguesActionIsShownInFullAndCannotBeCancelled()
    {
        Desk desk;
        desk.window.resize(1280, 800);
        ClusterSnapshot busy = SampleCluster::healthy();
        busy.machines.first().jobs.value
            = NodeJobs{.action = Job{.intent = {.run = u"1"_s},
                                     .state = JobState::Running,
                                     .title = message("Stop the cluster"),
                                     .owner = u"alice@desk"_s,
                                     .startedAt = QDateTime::currentDateTimeUtc(),
                                     .step = 1,
                                     .steps = 4,
                                     .phase = message("Shut down 101")}};
        desk.facts.publish(busy);
        const TaskLine::Content &line = desk.current()->content();
        QTRY_COMPARE(line.title, u"Stop the cluster"_s);
        QVERIFY(line.detail.startsWith(u"Run by alice@desk"));
        QVERIFY(line.detail.endsWith(u"step 2 of 4: Shut down 101"));
        QCOMPARE(line.fraction, std::optional(0.25));
        constexpr int iconAndBar = 160; // px
        const QFontMetrics metrics(desk.theme.font(TextSize::Small));
        QTRY_VERIFY(desk.current()->width()
                    > iconAndBar + metrics.horizontalAdvance(line.title + line.detail));
        QVERIFY(!desk.button(u"cancelTask"_s)->isVisible());
        desk.facts.publish(SampleCluster::healthy());
        QTRY_COMPARE(line.title, u"No task running"_s);
    }

    void aRunningActionShowsItsProgress()
    {
        Desk desk;
        QCOMPARE(desk.current()->content().title, u"No task running"_s);
        FakeAction::Feed *feed = desk.runAndCloseSheet();
        emit feed->stepBegan(0);
        emit feed->progressed(0, {message("7 s left"), 0.64});
        QCOMPARE(desk.current()->content().title, u"Pause the resync of r1"_s);
        QCOMPARE(desk.current()->content().detail, u"Step 1 of 2 · 7 s left"_s);
        QCOMPARE(desk.current()->content().fraction, std::optional(0.64));
        desk.button(u"currentDetails"_s)->click();
        QCOMPARE(desk.center().sheet()->state(), ActionSheet::State::Running);
        feed->end(OutcomeKind::Done);
        QCOMPARE(desk.current()->content().title, u"No task running"_s);
        QVERIFY(!desk.unresolved()->isVisible());
    }

    void cancelOpensTheSheetOnceSomethingHasChanged()
    {
        Desk desk;
        FakeAction::Feed *feed = desk.runAndCloseSheet();
        desk.button(u"cancelTask"_s)->click();
        QCOMPARE(feed->cancelled, 1);
        feed->end(OutcomeKind::Cancelled);
        QVERIFY(!desk.unresolved()->isVisible());
        feed = desk.runAndCloseSheet();
        emit feed->stepBegan(0);
        desk.button(u"cancelTask"_s)->click();
        QCOMPARE(feed->cancelled, 0);
        QVERIFY(desk.center().sheet());
    }

    void aProblemStaysUntilItIsDismissed_data()
    {
        QTest::addColumn<OutcomeKind>("kind");
        QTest::newRow("failed") << OutcomeKind::Failed;
        QTest::newRow("not confirmed") << OutcomeKind::NotConfirmed;
        QTest::newRow("refused") << OutcomeKind::Refused;
        QTest::newRow("unfinished") << OutcomeKind::Cancelled;
    }

    void aProblemStaysUntilItIsDismissed()
    {
        QFETCH(const OutcomeKind, kind);
        Desk desk;
        desk.runAndCloseSheet()->end(kind, 1, unreachable);
        QVERIFY(desk.unresolved()->isVisible());
        QVERIFY(desk.unresolved()->content().title.contains(
            QString::fromLatin1(QTest::currentDataTag())));
        QCOMPARE(desk.unresolved()->content().detail, u"BMC unreachable"_s);
        desk.button(u"unresolvedDetails"_s)->click();
        QCOMPARE(desk.center().sheet()->state(), ActionSheet::State::Ended);
        QVERIFY(desk.unresolved()->isVisible());
        desk.button(u"dismissTask"_s)->click();
        QVERIFY(!desk.unresolved()->isVisible());
    }

    void onlyASuccessfulRetryResolvesAFailedTask()
    {
        Desk desk;
        desk.runAndCloseSheet()->end(OutcomeKind::Failed, 0);
        ActionPlan other = FakeAction::safe();
        other.steps.front().info.preview = u"drbdadm resume-sync r1"_s;
        FakeAction::Feed *feed = desk.runAndCloseSheet(other);
        QVERIFY(desk.unresolved()->isVisible() && desk.current()->isVisible());
        feed->end(OutcomeKind::Done);
        QVERIFY(desk.unresolved()->isVisible());
        desk.runAndCloseSheet()->end(OutcomeKind::Done);
        QVERIFY(!desk.unresolved()->isVisible());
    }

    void aResumedUpdateReplacesItsFailedAttempt()
    {
        Desk desk;
        ActionPlan update = FakeAction::safe();
        update.verb = Verb{VerbKind::UpdateNodes, SampleCluster::node(1)};
        desk.runAndCloseSheet(update)->end(OutcomeKind::Failed, 0);
        QVERIFY(desk.unresolved()->isVisible());
        update.verb->node = SampleCluster::node(2);
        FakeAction::Feed *feed = desk.runAndCloseSheet(update);
        QVERIFY(!desk.unresolved()->isVisible());
        feed->end(OutcomeKind::Done);
        QVERIFY(!desk.unresolved()->isVisible());
    }

    void additionalProblemsAreListedInAMenu()
    {
        Desk desk;
        desk.runAndCloseSheet()->end(OutcomeKind::Failed, 0);
        desk.runAndCloseSheet()->end(OutcomeKind::Failed, 0);
        desk.button(u"moreTasks"_s)->click();
        auto *menu = desk.button(u"moreTasks"_s)->findChild<QMenu *>();
        QVERIFY(menu->actions().first()->text().contains(u"failed"_s));
        menu->actions().last()->trigger();
        QVERIFY(desk.center().tasks().unresolved().isEmpty());
    }

    void unresolvedTasksSurviveARestart()
    {
        AuditLog log;
        log.write(AuditLog::entry("Retried"), OutcomeKind::Failed);
        log.write(AuditLog::entry("Retried"), OutcomeKind::Done);
        log.write(AuditLog::entry("Elsewhere", u"other"_s), OutcomeKind::Failed);
        log.write(AuditLog::entry("Fence"), OutcomeKind::Done);
        log.write(AuditLog::entry("Fence"), OutcomeKind::NotConfirmed);
        QCOMPARE(log.afterRestart(), QStringList{u"Fence"_s});
        TaskList tasks;
        tasks.setAuditLog(cluster, log.journal);
        QTRY_COMPARE(tasks.unresolved().size(), 1);
        tasks.dismiss(tasks.unresolved().first().id);
        QCOMPARE(log.afterRestart(), QStringList());
    }

    void aDismissalInTheSameSessionSurvivesARestart()
    {
        AuditLog log;
        Desk desk;
        desk.center().tasks().setAuditLog(cluster, log.journal);
        FakeAction::Feed *feed = desk.runAndCloseSheet();
        log.write(AuditLog::entry("Pause the resync of r1"), OutcomeKind::Failed);
        feed->end(OutcomeKind::Failed, 0);
        QCOMPARE(log.afterRestart().size(), 1);
        desk.button(u"dismissTask"_s)->click();
        QTRY_COMPARE(log.afterRestart(), QStringList());
    }

    void anInterruptedActionCanBePlannedAgain()
    {
        Desk desk;
        JournalEntry entry = AuditLog::entry("Shut down node2");
        const Verb verb{.kind = VerbKind::ShutDownNode, .node = SampleCluster::node(2)};
        entry.id = 4;
        entry.userRequest = requestToJson(verb);
        entry.outcome = Outcome{OutcomeKind::Unknown, 1, {}};
        entry.foundAtStart = true;
        desk.center().tasks().addInterrupted({entry});
        entry.lines.append({.message = message("node2 is a member")});
        desk.center().tasks().addInterrupted({entry});
        QCOMPARE(desk.center().tasks().unresolved().size(), 1);
        QVERIFY(desk.unresolved()->content().title.contains(u"interrupted"_s));
        QCOMPARE(desk.unresolved()->content().detail, u"node2 is a member"_s);
        desk.button(u"unresolvedDetails"_s)->click();
        QVERIFY(desk.window.journal().isVisible());
        desk.button(u"planTaskAgain"_s)->click();
        QCOMPARE(desk.center().sheet()->plan().verb, verb);
    }

    void anInterruptedRepairIsNotPlannedAgainAsAnotherAction()
    {
        Desk desk;
        JournalEntry entry = AuditLog::entry("Repair r1: keep node1, discard node2");
        entry.id = 4;
        entry.userRequest = requestToJson({.kind = VerbKind::Repair,
                                           .node = SampleCluster::node(2),
                                           .resource = SampleCluster::r1});
        entry.outcome = Outcome{OutcomeKind::Unknown, 1, {}};
        entry.foundAtStart = true;
        desk.center().tasks().addInterrupted({entry});
        QCOMPARE(desk.center().tasks().unresolved().size(), 1);
        QVERIFY(desk.button(u"planTaskAgain"_s)->isHidden());
    }
};

BINOME_TEST(TstTaskStrip)
#include "tst_taskstrip.moc"

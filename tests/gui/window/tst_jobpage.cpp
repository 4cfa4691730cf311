// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/plan/jobstages.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/actionsteps.h"
#include "gui/actions/tasklist.h"
#include "gui/base/actionnotice.h"
#include "gui/inspector/cardfacts.h"
#include "gui/inspector/topologylinks.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
Core::ActionPlan stagedSamplePlan(Core::JobKind kind, const QList<const char *> &stages)
{
    Core::ActionPlan plan = FakeAction::safe();
    plan.job.kind = kind;
    plan.steps.clear();
    for (const char *stage : stages) {
        plan.steps.push_back(FakeAction::step("Send", "node1# true"));
        plan.steps.push_back(FakeAction::step("Wait", "node1# sleep 1"));
        Core::closeStage(plan.steps, Core::message(stage));
    }
    return plan;
}

Core::ClusterSnapshot withRunningUpdate(Core::ClusterSnapshot snapshot, const QString &rebooting)
{
    const Core::Job update{
        .intent = {.kind = Core::JobKind::Update,
                   .effects = {Core::nodeAbsenceEffect(rebooting, Core::EffectEnd::WithAction),
                               {.codes = {u"guest.down"_s}, .guests = {103}}, // it cannot move
                               {.codes = {u"failover."_s, u"replication."_s}}},
                   .run = u"1a"_s},
        .state = Core::JobState::Running,
        .title = Core::message("Update both nodes"),
        .owner = u"admin@desk"_s,
        .step = 3,
        .steps = 9};
    const Core::NodeName node = SampleCluster::node(1);
    snapshot.machines[node].jobs
        = SampleCluster::observedValue(node, "jobs", Core::NodeJobs{.action = update});
    return snapshot;
}

struct JobPageDesk {
    explicit JobPageDesk(const Core::ClusterSnapshot &snapshot = SampleCluster::healthy())
        : source(snapshot)
    {
        window.addCluster(u"hq"_s, source, &actions);
        window.resize(1280, 800);
        window.show();
    }
    ActionSheet &present(const Core::ActionPlan &plan)
    {
        return *window.actionCenter().presentPlan(
            u"hq"_s, [plan](const Core::ClusterSnapshot &) { return plan; });
    }
    void advanceTo(int step) const
    {
        for (int done = 0; done < step; ++done) {
            emit actions.feed->stepBegan(done);
            emit actions.feed->stepEnded(done);
        }
        emit actions.feed->stepBegan(step);
    }
    QListWidget &outline() const { return *window.findChild<QListWidget *>(u"jobStages"_s); }
    QStringList stages() const
    {
        QStringList rows;
        for (int row = 0; outline().isVisible() && row < outline().count(); ++row)
            rows << outline().item(row)->text().section(u" in "_s, 0, 0);
        return rows;
    }
    QList<int> listedSteps()
    {
        QList<int> steps;
        const auto &rows = window.actionCenter().sheet()->findChild<ActionSteps *>()->rows();
        for (int step = 0; step < rows.size(); ++step) {
            if (rows[step]->isVisible())
                steps << step;
        }
        return steps;
    }
    QString banner() { return window.page().banner().incident().headline(); }
    CardFacts cardOfNode2()
    {
        const ClusterView &view = source.monitor().view();
        return cardFacts(view.snapshot->machines[SampleCluster::node(2)], view, source);
    }

    Theme theme;
    SampleCluster::Source source;
    FakeAction::Source actions;
    MainWindow window{theme};
};
} // namespace

class TstJobPage : public QObject
{
    Q_OBJECT
private slots:
    void aJobShowsAllItsStagesAndOneOfThemInDetail()
    {
        JobPageDesk desk;
        Core::ActionPlan plan = stagedSamplePlan(Core::JobKind::Restore, {"Hold", "Copy", "Move"});
        plan.laterStages = {Core::message("Alerts")};
        ActionSheet &sheet = desk.present(plan);
        QVERIFY(!desk.window.topology().isVisible());
        QCOMPARE(
            desk.stages(),
            (QStringList{u"Hold\nNeeds your confirmation"_s, u"Copy\nSend · Wait"_s,
                         u"Move\nSend · Wait"_s, u"Alerts\nLater, with its own confirmation"_s}));
        QCOMPARE(desk.listedSteps(), QList<int>());
        QTest::keyClick(desk.window.focusWidget(), Qt::Key_Space);
        desk.advanceTo(3);
        emit desk.actions.feed->output(3, u"{\"raw\": true}"_s);
        emit desk.actions.feed->progressed(3, {Core::message("6 min remaining"), 0.4});
        QCOMPARE(desk.stages().first(2),
                 (QStringList{u"Hold\nDone"_s, u"Copy\n6 min remaining"_s}));
        QCOMPARE(desk.outline().currentRow(), 1);
        QCOMPARE(desk.listedSteps(), (QList{2, 3}));
        QVERIFY(!sheet.findChild<QPlainTextEdit *>()->isVisible());
        QTest::keyClick(&desk.outline(), Qt::Key_Up);
        QCOMPARE(desk.listedSteps(), (QList{0, 1}));
    }

    void anActionOrABlockedJobKeepsThePageBesideIt()
    {
        JobPageDesk desk;
        Core::ActionPlan blocked = FakeAction::blocked();
        blocked.job.kind = Core::JobKind::Restore;
        for (const Core::ActionPlan &plan : {FakeAction::safe(), blocked}) {
            desk.present(stagedSamplePlan(Core::JobKind::Repair, {"Save"}));
            QVERIFY(!desk.window.topology().isVisible());
            desk.present(plan);
            QVERIFY(desk.window.topology().isVisible() && desk.stages().isEmpty());
        }
    }

    void theNextPlanListsTheStagesThatAreDone()
    {
        JobPageDesk desk;
        desk.present(stagedSamplePlan(Core::JobKind::Restore, {"Hold", "Copy"})).confirm();
        desk.advanceTo(2);
        desk.actions.feed->end(Core::OutcomeKind::Failed, 2);
        QCOMPARE(desk.stages(), (QStringList{u"Hold\nDone"_s, u"Copy\nFailed"_s}));
        desk.present(stagedSamplePlan(Core::JobKind::DiskReplacement, {"Disk", "Copy"}));
        QCOMPARE(desk.stages(),
                 (QStringList{u"Hold\nDone"_s, u"Disk\nNeeds your confirmation"_s,
                              u"Copy\nSend · Wait"_s}));
    }

    void theJobOwnsTheBannerUntilSomethingWorseHappens()
    {
        JobPageDesk desk;
        desk.present(stagedSamplePlan(Core::JobKind::Restore, {"Hold", "Copy"})).confirm();
        desk.advanceTo(2);
        desk.window.showPanel(PageStack::overviewId);
        QVERIFY(desk.window.topology().isVisible());
        const QString progress = u"In progress: Pause the resync of r1"_s;
        QCOMPARE(desk.banner(), progress);
        desk.source.publish(SampleCluster::splitBrain());
        QTRY_COMPARE(desk.window.page().banner().incident().tone(), Tone::Bad);
        desk.source.publish(SampleCluster::resyncing());
        QTRY_COMPARE(desk.banner(), progress);
        desk.window.page().banner().findChildren<QPushButton *>().first()->click();
        QCOMPARE(desk.outline().currentRow(), 1);
        QVERIFY(desk.outline().isVisible());
    }

    void onlyTheNodeThatAnUpdateRebootsIsNotDrawnAsLost()
    {
        JobPageDesk planned(withRunningUpdate(SampleCluster::fencedNode2(), u"node2"_s));
        QCOMPARE(planned.cardOfNode2().word, u"Restarting"_s);
        QCOMPARE(planned.cardOfNode2().tone, Tone::Warning);
        QCOMPARE(planned.banner(), u"In progress: Update both nodes"_s);
        for (const LinkFacts &link : topologyLinks(planned.source.monitor().view()))
            QVERIFY2(link.tone != Tone::Bad, qPrintable(link.label));
        JobPageDesk unplanned(withRunningUpdate(SampleCluster::fencedNode2(), u"node1"_s));
        QCOMPARE(unplanned.cardOfNode2().tone, Tone::Bad);
        QVERIFY2(unplanned.banner().contains(u"node2"), qPrintable(unplanned.banner()));
    }

    void aKilledJobIsNotAlsoShownAsRunning()
    {
        JobPageDesk desk;
        Core::JournalEntry killed;
        killed.cluster = u"hq"_s;
        killed.job = Core::JobIntent{.kind = Core::JobKind::Update, .run = u"1a"_s};
        killed.outcome = Core::Outcome{Core::OutcomeKind::Unknown};
        ActionCenter &center = desk.window.actionCenter();
        center.tasks().addInterrupted({killed});
        desk.source.publish(withRunningUpdate(SampleCluster::healthy(), u"node2"_s));
        QTRY_COMPARE(desk.banner(), u"Interrupted: Update both nodes"_s);
        QVERIFY(center.actionsOfOthers().isEmpty());

        Core::ActionPlan abandonment = FakeAction::safe();
        abandonment.job.subject = u"update"_s;
        desk.present(abandonment).confirm();
        QCOMPARE(center.tasks().unresolved().size(), 1);
        desk.actions.feed->end(Core::OutcomeKind::Done);
        QVERIFY(center.tasks().unresolved().isEmpty());
    }
};

BINOME_TEST(TstJobPage)
#include "tst_jobpage.moc"

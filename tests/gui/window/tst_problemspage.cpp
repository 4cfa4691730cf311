// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lint.h"
#include "core/incidents/incidentstore.h"
#include "core/model/health/jobproblems.h"
#include "core/model/health/jobs.h"
#include "core/model/health/problem.h"
#include "core/plan/plan.h"
#include "gui/actions/actionsheet.h"
#include "gui/base/actionnotice.h"
#include "gui/base/switcher.h"
#include "gui/configuration/conffindings.h"
#include "gui/configuration/confpanel.h"
#include "gui/problems/acceptdialog.h"
#include "gui/problems/problemdetails.h"
#include "gui/problems/problemlist.h"
#include "gui/problems/problemspage.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/confsource.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/pvepair.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct ProblemsDesk {
    explicit ProblemsDesk(const Core::ClusterSnapshot &snapshot) : source(snapshot)
    {
        window.addCluster(u"pve-ha"_s, source);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"diagnosis"_s);
    }
    QPushButton &button(const QString &name) const { return *page.findChild<QPushButton *>(name); }
    QString details(const QString &part = u"problemText"_s) const
    {
        return page.findChild<QLabel *>(part)->text();
    }
    bool selectProblem(const QString &id) const
    {
        page.refresh();
        page.list().select(id);
        return page.list().selectedId() == id;
    }

    Theme theme;
    SampleCluster::Source source;
    MainWindow window{theme};
    ProblemsPage &page = window.page().problems();
};

// The verb of the plan that a problem's button opens.
Core::Verb verbOfFix(const Core::ClusterSnapshot &snapshot, const QString &id)
{
    Theme theme;
    SampleCluster::Source source(snapshot);
    FakeAction::Source actions;
    MainWindow window(theme);
    window.addCluster(u"pair"_s, source, &actions);
    window.show();
    window.showPanel(u"diagnosis"_s);
    ProblemsPage &page = window.page().problems();
    page.list().select(id);
    page.findChild<QPushButton *>(u"fixProblem"_s)->click();
    const auto *sheet = window.findChild<ActionSheet *>();
    return sheet ? sheet->plan().verb.value_or(Core::Verb()) : Core::Verb();
}

const QString splitBrainId = u"replication.splitBrain:r1"_s;
} // namespace

class TstProblemsPage : public QObject
{
    Q_OBJECT
private slots:
    void theWorstProblemIsSelectedWithItsFixAndItsEffects()
    {
        const ProblemsDesk desk(SampleCluster::provenSplit());
        QCOMPARE(desk.page.list().topLevelItem(0)->text(ProblemList::Description), u"Now"_s);
        QCOMPARE(desk.page.list().selectedId(), splitBrainId);
        QVERIFY(!desk.details(u"problemFix"_s).isEmpty());
        const QSignalSpy remedies(&desk.page, &ProblemsPage::remedyRequested);
        QCOMPARE(desk.button(u"fixProblem"_s).text(), u"Repair…"_s);
        desk.button(u"fixProblem"_s).click();
        QCOMPARE(remedies.size(), 1);
    }

    void aProblemIsAcceptedWithAReasonAndReopened()
    {
        ProblemsDesk desk(SampleCluster::provenSplit());
        desk.button(u"acceptProblem"_s).click();
        auto *dialog = desk.page.findChild<AcceptDialog *>();
        QAbstractButton *confirm = dialog->findChild<QDialogButtonBox *>()->buttons().constFirst();
        QVERIFY(!confirm->isEnabled());
        dialog->findChild<QLineEdit *>()->setText(u"<b>planned</b> for tonight"_s);
        confirm->click();
        QTRY_VERIFY(!desk.selectProblem(splitBrainId));

        desk.page.findChild<Switcher *>()->choose(1);
        QVERIFY(desk.selectProblem(splitBrainId));
        QVERIFY(desk.details().contains(u"<b>planned</b> for tonight"_s));
        QCOMPARE(desk.source.monitor().view().health.data.state, Core::VerdictState::Bad);
        desk.button(u"acceptProblem"_s).click();
        QTRY_VERIFY(!desk.selectProblem(splitBrainId));
    }

    void theEvidenceOfBothNodesIsQuoted()
    {
        const Theme theme;
        const SampleCluster::Source source(SampleCluster::provenSplit());
        Core::Problem problem;
        for (const QString &node : {u"node1"_s, u"node2"_s, u"node1"_s})
            problem.evidence << Core::EvidenceRef{Core::NodeName(node), Core::ProbeId(u"drbd"_s)};
        ProblemDetails details(theme);
        details.show({.members = {problem}}, source, {});
        const QString quoted = details.findChild<QPlainTextEdit *>()->toPlainText();
        QCOMPARE(quoted.count(u"[node1] "_s), 1);
        QCOMPARE(quoted.count(u"[node2] "_s), 1);
        QCOMPARE(quoted.count(u"version: 8.3.13"_s), 2);
    }

    void enterAfterTheReasonAccepts()
    {
        ProblemsDesk desk(SampleCluster::provenSplit());
        desk.button(u"acceptProblem"_s).click();
        auto *reason = desk.page.findChild<AcceptDialog *>()->findChild<QLineEdit *>();
        QTest::keyClicks(reason, u"tonight"_s);
        QTest::keyClick(reason, Qt::Key_Return);
        QCOMPARE(desk.source.monitor().incidents().acceptances().size(), 1);
    }

    void theFilterComesBeforeTheListInTheTabOrder()
    {
        const ProblemsDesk desk(SampleCluster::provenSplit());
        const QWidget *before = desk.page.list().previousInFocusChain();
        QVERIFY(desk.page.findChild<Switcher *>()->isAncestorOf(before));
    }

    void aProblemWithoutAPlanHasStepsInsteadOfAButton()
    {
        ProblemsDesk desk(SampleCluster::healthy());
        desk.source.monitor().setSetupProblems(
            {Core::makeProblem(Core::ProblemKind::UnsafeProtocol, u"r1"_s, {})});
        QVERIFY(desk.selectProblem(u"C21:r1"_s));
        QVERIFY(desk.button(u"fixProblem"_s).isHidden());
        QVERIFY(desk.details(u"problemFix"_s).startsWith(u"Set “protocol C”"));
    }

    void aConfigurationWarningSelectsItsFindingInTheEditor()
    {
        Theme theme;
        ConfSample::Source source;
        MainWindow window(theme);
        window.addCluster(u"pve-ha"_s, source);
        window.show();
        const QList<Core::Finding> results = Core::lint(source.committed, {}).findings;
        QVERIFY(results.size() > 1);
        window.showPanel(u"configuration"_s);
        emit window.page().problems().revealRequested(
            {.kind = Core::ProblemKind::ConfigurationWarning, .title = results.last().text});
        const QListWidget &list = window.configuration()->findings().list();
        QTRY_VERIFY(list.currentItem());
        QVERIFY(list.currentItem()->text().endsWith(Core::rendered(results.last().text)));
    }

    void anUnfinishedJobCanBeResumedOrAbandoned()
    {
        Core::ClusterSnapshot cluster = SampleCluster::provenSplit();
        cluster.machines.first().jobs.value
            = Core::NodeJobs{.records = {{.intent = {Core::JobKind::Drill}}}};
        cluster.clusterName = u"corosync-name"_s; // binomectl expects the name of the profile
        const ProblemsDesk desk(cluster);
        QList<Core::Remedy> requested;
        connect(&desk.page, &ProblemsPage::remedyRequested, this,
                [&requested](const Core::Problem &problem) { requested << problem.remedy; });
        QVERIFY(desk.selectProblem(u"job.unfinished:drill"_s));
        QVERIFY(desk.details(u"problemFix"_s).contains(u"binomectl jobs pve-ha resume drill"));
        desk.button(u"fixProblem"_s).click();
        desk.button(u"abandonJob"_s).click();
        QCOMPARE(requested,
                 (QList<Core::Remedy>{Core::Remedy::ResumeJob, Core::Remedy::AbandonJob}));
        QVERIFY(desk.selectProblem(splitBrainId));
        QVERIFY(desk.button(u"abandonJob"_s).isHidden());
    }

    void anUnfinishedRepairCanBeAbandoned()
    {
        Core::ClusterSnapshot cluster = SampleCluster::provenSplit();
        cluster.machines.first().repairRecords.value
            = Core::RepairRecords{{.resource = Core::ResourceName(u"r1"_s), .number = 1}};
        const ProblemsDesk desk(cluster);
        QStringList jobs;
        connect(&desk.page, &ProblemsPage::remedyRequested, this,
                [&jobs](const Core::Problem &problem) {
                    if (problem.remedy == Core::Remedy::AbandonJob)
                        jobs << Core::stoppedJobIdOf(problem);
                });
        QVERIFY(desk.selectProblem(u"repair.unfinished:r1"_s));
        QVERIFY(!desk.button(u"abandonJob"_s).isHidden());
        desk.button(u"abandonJob"_s).click();
        QCOMPARE(jobs, QStringList{Core::jobsOf(cluster).value(0).id()});
    }

    void aRunningRepairIsNotOfferedAgain()
    {
        Core::ActionPlan plan;
        plan.title = Core::message("Repair r1");
        plan.job = {Core::JobKind::Repair, u"r1"_s};
        const ProblemsDesk desk(SampleCluster::provenSplit());
        desk.page.setRunningPlanLookup([&plan] { return &plan; });
        QVERIFY(desk.selectProblem(splitBrainId));
        QVERIFY(desk.details().startsWith(u"Action in progress: Repair r1"_s));
        QVERIFY(desk.button(u"fixProblem"_s).isHidden());
        plan.job.subject = u"r2"_s;
        QVERIFY(desk.selectProblem(splitBrainId));
        QCOMPARE(desk.button(u"fixProblem"_s).text(), u"Repair…"_s);
    }

    void aMaintenanceProblemOffersToEndTheMaintenance()
    {
        Testing::PvePair pair;
        pair.maintenanceOf = "pve2";
        const Core::Verb node = verbOfFix(pair.snapshot(), u"maintenance.node:pve2"_s);
        QCOMPARE(node.kind, Core::VerbKind::EndMaintenance);
        QCOMPARE(node.node, Testing::pve2);

        PacemakerPair::Outputs outputs;
        outputs.replace("maintenance-mode=\"false\"", "maintenance-mode=\"true\"");
        QCOMPARE(verbOfFix(outputs.snapshot(), u"maintenance.cluster"_s).kind,
                 Core::VerbKind::ArmHa);
    }

    void aConfigurationWarningHasACapitalizedTitle()
    {
        const Theme theme;
        ProblemList list(theme, nullptr);
        list.setRows(
            Core::problemRowsOf({Core::Problem{.kind = Core::ProblemKind::ConfigurationWarning,
                                               .title = Core::message("master_wins is not set")}}),
            {});
        QCOMPARE(list.topLevelItem(1)->text(ProblemList::Description),
                 u"Configuration: master_wins is not set"_s);
    }

    void aRowIsAcceptedAsAWhole()
    {
        ProblemsDesk desk(SampleCluster::healthy());
        desk.source.monitor().setSetupProblems(
            {Core::makeProblem(Core::ProblemKind::EndlessBootWait, u"r8"_s, {}),
             Core::makeProblem(Core::ProblemKind::EndlessBootWait, u"r9"_s, {})});
        desk.selectProblem(u"C23:r9"_s);
        QVERIFY(desk.details(u"problemIds"_s).contains(u"cause:boot-wait"));
        desk.button(u"acceptProblem"_s).click();
        auto *dialog = desk.page.findChild<AcceptDialog *>();
        dialog->findChild<QLineEdit *>()->setText(u"we have consoles"_s);
        dialog->accept();
        const QList<Core::Acceptance> stored = desk.source.monitor().incidents().acceptances();
        for (const QString &id : {u"C23:r8"_s, u"C23:r9"_s})
            QCOMPARE(std::ranges::count(stored, id, &Core::Acceptance::problem), 1);
    }

    void cancellingAcceptsNothing()
    {
        ProblemsDesk desk(SampleCluster::provenSplit());
        desk.button(u"acceptProblem"_s).click();
        auto *dialog = desk.page.findChild<AcceptDialog *>();
        dialog->findChild<QLineEdit *>()->setText(u"no"_s);
        dialog->reject();
        QVERIFY(desk.source.monitor().incidents().acceptances().isEmpty());
    }

    void aProblemThatEndsLeavesTheList()
    {
        ProblemsDesk desk(SampleCluster::provenSplit());
        desk.source.publish(SampleCluster::healthy());
        QVERIFY(!desk.selectProblem(splitBrainId));
    }
};

BINOME_TEST(TstProblemsPage)
#include "tst_problemspage.moc"

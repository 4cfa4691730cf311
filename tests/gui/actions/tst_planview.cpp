// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actioncenter.h"
#include "gui/actions/actionfindings.h"
#include "gui/actions/actionoffers.h"
#include "gui/actions/failoverchange.h"
#include "gui/actions/impactview.h"
#include "gui/actions/plantablesview.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

#include <QLabel>
#include <QPromise>
#include <QPushButton>
#include <QTest>
#include <QTextDocumentFragment>
#include <QToolButton>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
// The test decides when the simulation returns.
class SimulatingSource : public FakeAction::Source
{
public:
    QFuture<Expected<CommandOutput>> answer(const PlanQuery & /*query*/) override
    {
        m_simulation.start();
        return m_simulation.future();
    }
    void finishWith(const QString &trial)
    {
        m_simulation.addResult(Expected<CommandOutput>(
            CommandOutput{.exitCode = 0, .out = PacemakerPair::captured(trial)}));
        m_simulation.finish();
    }

private:
    QPromise<Expected<CommandOutput>> m_simulation;
};

QStringList endStateTexts(const ActionSheet &sheet)
{
    const QString html = sheet.findChild<QLabel *>(u"endState"_s)->text();
    return QTextDocumentFragment::fromHtml(html).toPlainText().split(u'\n', Qt::SkipEmptyParts);
}
} // namespace

class TstPlanView : public QObject
{
    Q_OBJECT
private slots:
    void aPlanCanBeConfirmedOnceItsSimulationHasReturned()
    {
        Gui::Theme theme;
        SampleCluster::Source facts(PacemakerPair::Outputs().snapshot());
        SimulatingSource actions;
        MainWindow window(theme);
        window.addCluster(u"pair"_s, facts, &actions);
        const Verb move{.kind = VerbKind::Migrate, .vmid = idFromGuestName(u"nfs"_s)};
        ActionSheet *sheet = window.actionCenter().presentPlan(
            u"pair"_s, [move](const ClusterSnapshot &now) { return planVerb(move, now); });
        sheet->confirm();
        QVERIFY(actions.plans.isEmpty());
        QVERIFY(endStateTexts(*sheet).contains(u"not predicted"_s));

        actions.finishWith(u"move-nfs.trial"_s);
        QTRY_COMPARE(sheet->disabledReason(), QString());
        const QStringList texts = endStateTexts(*sheet);
        QCOMPARE(texts.mid(texts.indexOf(u"nfs-ip"_s), 3),
                 (QStringList{u"nfs-ip"_s, u"on n1"_s, u"on n2"_s}));
        QVERIFY(!texts.contains(u"not predicted"_s));
        QStringList labels;
        for (const QLabel *label : sheet->findChildren<QLabel *>())
            labels << label->text();
        QCOMPARE(labels.filter(u"guest"_s, Qt::CaseInsensitive), QStringList());
        QCOMPARE(labels.filter(u"will be interrupted"_s).filter(u"resource"_s).size(), 1);
        sheet->confirm();
        QCOMPARE(actions.plans.size(), 1);
        QVERIFY(sheet->findChild<QWidget *>(u"impact"_s)->isHidden());
    }

    void theConfirmButtonShowsOnlyTheVerbOfALongTitle()
    {
        const Gui::Theme theme;
        SampleCluster::Source facts(PacemakerPair::Outputs().snapshot());
        ActionPlan plan = FakeAction::destructive();
        plan.title = message("Fence the-node-with-a-very-long-name.example.org");
        plan.verb = Verb{.kind = VerbKind::Fence};
        const ActionSheet sheet(theme, u"pair"_s, plan, &facts);
        QCOMPARE(sheet.findChild<QPushButton *>(u"confirm"_s)->text(), u"Fence"_s);
    }

    void aSuggestedCommandNamesTheProfile()
    {
        const Gui::Theme theme;
        SampleCluster::Source facts(SampleCluster::healthy());
        ActionPlan plan = FakeAction::destructive();
        plan.findings << FakeAction::finding("a", Severity::Warning,
                                             "Run binomectl node CLUSTER join n1");
        const ActionSheet sheet(theme, u"branch"_s, plan, &facts);
        QStringList labels;
        for (const QLabel *label : sheet.findChildren<QLabel *>())
            labels << label->text();
        QCOMPARE(labels.filter(u"binomectl node branch join n1"_s).size(), 1);
    }

    void aLongListInAWarningIsFolded()
    {
        QStringList guests;
        for (int id = 100; id < 200; ++id)
            guests << QString::number(id);
        ActionPlan plan;
        plan.findings = {FakeAction::finding("a", Severity::Warning, "%1 stop. Data is lost")};
        plan.findings[0].text.args = {guests.join(u", "_s)};
        const Gui::Theme theme;
        ActionFindings findings(theme);
        findings.showProblems(plan, {});
        const QLabel *warning = findings.findChildren<QLabel *>().constLast();
        QVERIFY(warning->text().endsWith(u"109 and 90 more stop. Data is lost"));
        findings.findChild<QToolButton *>()->click();
        QCOMPARE(warning->text(), rendered(plan.findings[0].text));

        findings.showProblems(FakeAction::destructive(), {});
        QVERIFY(!findings.findChild<QToolButton *>());
    }

    void theImpactListsEachGuestWorstFirst()
    {
        ActionPlan plan;
        plan.changes.guests = {{102, {GuestChangeKind::Restarts, u"102"_s, SampleCluster::node(1)}},
                               {103, {GuestChangeKind::Stops, u"103"_s}}};
        const QList<PlanText::ImpactRow> rows = PlanText::impactRows(plan, {});
        QCOMPARE(rows.size(), 2);
        QCOMPARE(rows[0].guests, u"103"_s);
        QCOMPARE(rows[0].tone, Tone::Bad);
        QCOMPARE(rows[1].impact, u"Restarts on node1"_s);
        QCOMPARE(rows[1].tone, Tone::Warning);
    }

    void manyGuestsShareARow()
    {
        ActionPlan plan;
        for (int id = 100; id < 200; ++id)
            plan.changes.guests.insert(id, {GuestChangeKind::Restarts, QString::number(id)});
        plan.changes.guests[150].kind = GuestChangeKind::Stops;
        const QList<PlanText::ImpactRow> rows = PlanText::impactRows(plan, {});
        QCOMPARE(rows.size(), 2);
        QCOMPARE(rows[0].guests, u"150"_s);
        QVERIFY(rows[1].guests.startsWith(u"99 guest"_s));
    }

    void aGuestNameIsNeverMarkup()
    {
        const Gui::Theme theme;
        ImpactView view(theme);
        view.show({{u"<b>db</b>"_s, u"Restarts"_s, Tone::Warning}}, false);
        QVERIFY(
            QTextDocumentFragment::fromHtml(view.text()).toPlainText().contains(u"<b>db</b>"_s));
    }

    void aLongTableIsTruncatedAndEscaped()
    {
        const Gui::Theme theme;
        PlanTablesView view(theme);
        PlanTable table{u"packages"_s, message("Pending"), {message("Package")}, {}};
        for (int i = 1; i <= 30; ++i)
            table.rows << QList{message("%1", {u"<b>lib%1</b>"_s.arg(i)})};
        const auto shown
            = [&view] { return QTextDocumentFragment::fromHtml(view.text()).toPlainText(); };
        view.show({table});
        QVERIFY(shown().contains(u"<b>lib1</b>"_s) && shown().contains(u"Show all (30)"_s));
        QVERIFY(!shown().contains(u"lib30"_s));
        emit view.linkActivated(u"all"_s);
        QVERIFY(shown().contains(u"lib30"_s) && !shown().contains(u"Show all"_s));
    }

    void failoverIsShownBeforeAndAfter()
    {
        const Gui::Theme theme;
        FailoverChange change(theme);
        const Verdict ready{VerdictState::Ok, message("Ready")};
        change.show({ready, Verdict{VerdictState::Warning, message("No redundancy")}});
        QCOMPARE(change.accessibleName(), u"Failover now: Ready. After: No redundancy"_s);
        QVERIFY(change.heightForWidth(150) > change.heightForWidth(400));
        const int twoLines = change.heightForWidth(200);
        change.show(
            {ready,
             Verdict{VerdictState::Warning,
                     message("No failover if node1 fails: 100, 101 and 102 would stay down")}});
        QVERIFY(change.heightForWidth(200) > twoLines); // wrapped, not elided
        change.show({ready, std::nullopt});
        QVERIFY(change.accessibleName().endsWith(u"Not predicted"_s));
    }
};

BINOME_TEST(TstPlanView)
#include "tst_planview.moc"

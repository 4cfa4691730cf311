// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/actionwarnings.h"
#include "core/action/safety/safestate.h"
#include "core/setup/stages.h"
#include "gui/actions/windowadvice.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/openaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/setupsample.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
ActionPlan packageInstallationPlan()
{
    return planStage(*stageNamed(u"servers"_s), StageDirection::Apply,
                     {SetupSample::state("bare"), SetupSample::snapshot()});
}
} // namespace

class TstWindowAdvice : public QObject
{
    Q_OBJECT
private slots:
    void aFailedStageSuggestsThePlanAgainButton()
    {
        const ActionPlan plan = packageInstallationPlan();
        SheetTests::Open open(plan);
        FakeAction::Feed *feed = open.run();
        emit feed->noted({.id = u"action.safeStatePending"_s,
                          .text = describeSafeState(plan.steps.at(0).info.safeState)});
        feed->end(OutcomeKind::Failed, 0);
        QCOMPARE(open.notice()->sentence(),
                 u"To reach the safe state (the stage “Servers” is done), click “Plan again”."_s);
        QVERIFY(open.button("again")->isVisible());
    }

    void theSheetWarnsThatCancellingKeepsInstalledPackages()
    {
        const ActionPlan plan = packageInstallationPlan();
        SheetTests::Open open(plan);
        FakeAction::Feed *feed = open.run();
        emit feed->stepBegan(0);
        QVERIFY2(open.why().contains(u"finishes on the machine"), qPrintable(open.why()));
        for (const Finding &note :
             ActionWarnings::leftoverWarnings(plan, {OutcomeKind::Cancelled, 1}, 1))
            emit feed->noted(note);
        feed->end(OutcomeKind::Cancelled, 1);
        QCOMPARE(open.notice()->sentence().count(u"finishes on the machine"_s), 1);
    }

    void aCommandIsReplacedByItsButtonName_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("advice");
        const auto row = [](const char *command, const char *advice) {
            QTest::newRow(command) << QString::fromUtf8(command) << QString::fromUtf8(advice);
        };
        row("binomectl setup CLUSTER apply fencing --bmc-password-file FILE", "Review and apply");
        row("binomectl setup CLUSTER apply cluster", "the Cluster stage");
        row("binomectl setup CLUSTER undo network", "Undo");
        row("binomectl setup CLUSTER check", "Check again");
        row("binomectl conf CLUSTER rollback 12", "version 12");
        row("binomectl split-brain CLUSTER finish r1", "Finish the repair of r1");
        row("binomectl split-brain CLUSTER restore 103 --from node2", "restore the saved copy");
        row("binomectl problems CLUSTER", "Problems page");
        row("service pve-cluster start", "run: service pve-cluster start");
    }

    void aCommandIsReplacedByItsButtonName()
    {
        QFETCH(const QString, command);
        QFETCH(const QString, advice);
        const SampleCluster::Source source{SampleCluster::healthy()};
        const Message wayOut = describeSafeState({message("all is back"), command});
        const QString text = windowAdvice(message("Not recovered. %1", {MessageList{wayOut}}),
                                          {u"pair"_s, &source});
        QVERIFY2(text.contains(advice) && !text.contains(u"binomectl"), qPrintable(text));
    }

    void aVerbIsReplacedByItsMenuEntry_data()
    {
        const NodeName node(u"node1"_s);
        QTest::addColumn<Verb>("verb");
        QTest::addColumn<QString>("advice");
        QTest::newRow("power") << Verb{VerbKind::PowerOn, node}
                               << u"“Power on” in the menu of node1"_s;
        QTest::newRow("node") << Verb{VerbKind::EmptyNode, node}
                              << u"“Migrate all guests” in the menu of node1"_s;
        QTest::newRow("resource") << Verb{.kind = VerbKind::Connect,
                                          .node = node,
                                          .resource = ResourceName(u"r1"_s)}
                                  << u"“Connect” in the menu of r1"_s;
        QTest::newRow("guest") << Verb{.kind = VerbKind::EnableService, .vmid = 100}
                               << u"in the menu of 100"_s;
        QTest::newRow("several guests")
            << Verb{VerbKind::RecoverService} << u"each guest concerned"_s;
    }

    void aVerbIsReplacedByItsMenuEntry()
    {
        QFETCH(const Verb, verb);
        QFETCH(const QString, advice);
        const SampleCluster::Source source{SampleCluster::healthy()};
        const SafeState state
            = safeStateWithRemedy(message("all is back"), verb, *source.snapshot());
        const QString text
            = windowAdvice(describeSafeState(state), {.facts = &source, .safeState = state});
        QVERIFY2(text.contains(advice) && !text.contains(u"binomectl"), qPrintable(text));
    }

    void anOfferedActionIsNamedByItsButton()
    {
        const SampleCluster::Source source{SampleCluster::healthy()};
        const ActionOffer offer{{VerbKind::PowerOn, NodeName(u"node1"_s)}, FakeAction::safe(), {}};
        const SafeState state
            = safeStateWithRemedy(message("all is back"), offer.verb, *source.snapshot());
        QCOMPARE(windowAdvice(describeSafeState(state),
                              {.facts = &source, .offer = &offer, .safeState = state}),
                 u"To reach the safe state (all is back), click “Pause the resync of r1…”."_s);
    }
};

BINOME_TEST(TstWindowAdvice)
#include "tst_windowadvice.moc"

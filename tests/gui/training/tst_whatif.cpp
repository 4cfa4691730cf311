// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/lastdrill.h"
#include "core/plan/verbs.h"
#include "gui/actions/actionsheet.h"
#include "gui/actions/journalpanel.h"
#include "gui/app/trayicon.h"
#include "gui/base/words.h"
#include "gui/failover/failoverpage.h"
#include "gui/failover/matrixview.h"
#include "gui/inspector/inspector.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QAction>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QSlider>
#include <QTest>
#include <QToolButton>

using namespace Gui;
using namespace Qt::StringLiterals;
using Core::Failure;
using Core::FailureKind;
using Core::NodeName;

namespace
{
const NodeName node1(u"node1"_s);
const NodeName node2(u"node2"_s);
const Failure node1Hangs{FailureKind::Hang, node1};

Core::ClusterSnapshot withoutQuorumServerVote()
{
    Core::ClusterSnapshot next = Sample::proven();
    Sample::loseThirdVote(next);
    return next;
}

struct Desk {
    Desk() : source(Sample::proven()), window(theme)
    {
        theme.setReduceMotion(true);
        window.addCluster(u"pve-ha"_s, source);
        window.resize(1280, 800);
        window.show();
        window.actions().action(ActionId::WhatIf)->trigger();
    }
    WhatIf &whatIf() { return window.topology().whatIf(); }
    const CardFacts &card(const NodeName &name) { return whatIf().scene().nodeItem(name)->facts(); }
    QString guestsOn(const NodeName &name)
    {
        QStringList words;
        for (const ChipFacts &chip : card(name).chips)
            words << Words::joined({QString::number(chip.id), chip.note});
        return words.join(u", "_s);
    }
    void click(const QPointF &scenePosition)
    {
        SimulationView &view = whatIf().view();
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, view.mapFromScene(scenePosition));
    }
    // Selects the first failure, a crash of node1.
    FailoverPage &openFailoverPage()
    {
        window.topology().setWhatIf(false);
        window.showPanel(u"failover"_s);
        FailoverPage &page = window.failover();
        if (QTest::qWaitFor([&page] { return !page.isPredicting(); }))
            page.matrix().selectRow(0);
        return page;
    }
    QPointF middleOf(const QGraphicsItem *item) { return item->sceneBoundingRect().center(); }

    Theme theme;
    SampleCluster::Source source;
    MainWindow window;
};
} // namespace

class TstWhatIf : public QObject
{
    Q_OBJECT
private slots:
    void aClickOnANodePredictsItsGuestOutcomes()
    {
        Desk desk;
        QVERIFY(desk.window.topology().isWhatIf());
        QCOMPARE(desk.guestsOn(node1), u"100, 101"_s);
        desk.click(desk.whatIf().scene().nodeItem(node1)->pos() + QPointF(30, 20));
        QCOMPARE(desk.whatIf().prediction().failures, QList{node1Hangs});
        QCOMPARE(desk.card(node1).word, u"fenced"_s);
        QCOMPARE(desk.guestsOn(node1), QString());
        QCOMPARE(desk.guestsOn(node2), u"102, 100 · restarted, 101 · restarted"_s);
        // The real cluster is unchanged.
        QCOMPARE(desk.window.topology().scene().nodeItem(node1)->facts().chips.size(), 2);
        desk.click(desk.whatIf().scene().nodeItem(node1)->pos() + QPointF(30, 20));
        QVERIFY(desk.whatIf().prediction().failures.isEmpty());
        QCOMPARE(desk.guestsOn(node1), u"100, 101"_s);
    }

    void theTopologyNoteIsNotRepeatedInThePanel()
    {
        Desk desk;
        const QString beside = desk.whatIf().facts().note;
        QVERIFY(!beside.isEmpty());
        for (const QLabel *label : desk.whatIf().findChildren<QLabel *>())
            QVERIFY2(label->text() != beside, qPrintable(beside));
    }

    void theTimeBarStepsThroughThePrediction()
    {
        Desk desk;
        desk.whatIf().toggle(node1Hangs);
        auto *time = desk.whatIf().findChild<QSlider *>();
        QCOMPARE(time->value(), int(desk.whatIf().prediction().timeline.size()));
        time->setValue(0);
        QCOMPARE(desk.card(node1).word, u"crashed"_s);
        QCOMPARE(desk.guestsOn(node1), u"100 · down, 101 · down"_s);
        QTest::keyClick(time, Qt::Key_Right); // node2 keeps quorum
        QTest::keyClick(time, Qt::Key_Right);
        QCOMPARE(desk.card(node1).word, u"fenced"_s);
        QCOMPARE(desk.guestsOn(node1), u"100 · down, 101 · down"_s);
        time->setValue(time->maximum());
        QCOMPARE(desk.guestsOn(node1), QString());
    }

    void clickingAComponentSimulatesItsFailure()
    {
        Desk desk;
        TopologyScene &scene = desk.whatIf().scene();
        const NodeItem *first = scene.nodeItem(node1);
        const auto failing = [&] { return desk.whatIf().prediction().failures.value(0); };
        const auto pointed = [&](const QPointF &position) {
            desk.click(position);
            const Failure failure = failing();
            desk.whatIf().toggle(failure);
            return failure;
        };
        const QRectF card = first->sceneBoundingRect().adjusted(6, 6, -6, -6); // without its glow
        QCOMPARE(pointed({card.center().x(), card.bottom() - 30}),
                 (Failure{FailureKind::Bmc, node1}));
        QCOMPARE(pointed(desk.middleOf(scene.nodeItem(NodeName(u"quorum"_s)))),
                 (Failure{FailureKind::QuorumDisk, {}}));
        QCOMPARE(pointed({card.right() + 20, card.bottom() - Grid::fencingRise}),
                 (Failure{FailureKind::Bmc, node1}));
        QCOMPARE(pointed({card.right() + 20, card.top() + Grid::pipeTop}),
                 (Failure{FailureKind::ReplicationLink, {}}));
        QCOMPARE(pointed({card.right() + 20, card.top() + Grid::linkTop}),
                 (Failure{FailureKind::Network, node1}));
    }

    void aNodeLossOffersADrillAndShowsTheLastOne()
    {
        Desk desk;
        auto *button = desk.whatIf().findChild<QPushButton *>(u"test"_s);
        QVERIFY(button->isVisible());
        QVERIFY(!button->isEnabled());
        Core::Verb verb;
        verb.kind = Core::VerbKind::DrillPowerLoss;
        verb.node = node1;
        Core::JournalEntry entry;
        entry.cluster = u"pve-ha"_s;
        entry.userRequest = Core::requestToJson(verb);
        Core::JournalLine line;
        line.event = Core::JournalEvent::Progress;
        line.message = Core::message("not as predicted, %1", {u"100"_s});
        entry.lines = {line};
        desk.window.journal().model().setEntries({entry});
        QVERIFY(desk.openFailoverPage()
                    .findChild<QLabel *>(u"lastDrill"_s)
                    ->text()
                    .endsWith(u", 100"_s));
        desk.window.topology().setWhatIf(true);
        desk.whatIf().toggle(node1Hangs);
        const Fact last = desk.window.inspector().facts().facts.constLast();
        QVERIFY2(last.value.endsWith(u": not as predicted, 100"_s), qPrintable(last.value));
        QCOMPARE(last.tone, std::optional(Tone::Warning));
        QTest::mouseClick(button, Qt::LeftButton);
        const auto *dialog = desk.window.findChild<ActionSheet *>();
        QVERIFY(dialog);
        QCOMPARE(dialog->plan().verb, std::optional(verb));
        QVERIFY(!desk.window.topology().isWhatIf()); // a real drill is not a simulation
        desk.window.topology().setWhatIf(true);
        desk.whatIf().toggle(node1Hangs);
        desk.whatIf().toggle({FailureKind::QuorumDisk, {}}); // adds a second failure
        QVERIFY(!button->isEnabled());
    }

    void theFailoverPageShowsAFailureOnTheTopology()
    {
        Desk desk;
        desk.openFailoverPage().findChild<QPushButton *>(u"simulate"_s)->click();
        QVERIFY(desk.whatIf().isVisible());
        QCOMPARE(desk.whatIf().prediction().failures, QList{node1Hangs});
        QCOMPARE(desk.guestsOn(node1), QString());
    }

    void theFailoverPageOpensTheEditorOfSuppliesAndSwitches()
    {
        Desk desk;
        desk.openFailoverPage().findChild<QPushButton *>(u"parts"_s)->click();
        QVERIFY(desk.whatIf().isVisible());
        const auto *menu = desk.whatIf().findChild<QMenu *>({}, Qt::FindDirectChildrenOnly);
        QVERIFY(menu && menu->isVisible());
        QCOMPARE(menu->actions().first()->text(), u"Add a power supply"_s);
    }

    void theFailoverPageOffersADrillOnlyWhereOneExists()
    {
        Desk desk;
        FailoverPage &page = desk.openFailoverPage();
        auto *drill = page.findChild<QPushButton *>(u"drill"_s);
        QVERIFY(drill->isVisible());
        page.matrix().selectRow(page.matrix().model()->rowCount() - 1); // a BMC fails
        QVERIFY(!drill->isVisible());
    }

    void theTrainingClusterRunsTheSameDrill()
    {
        Desk desk;
        desk.window.setTrainingCluster(u"pve-ha"_s);
        desk.openFailoverPage().findChild<QPushButton *>(u"drill"_s)->click();
        const auto *sheet = desk.window.findChild<ActionSheet *>();
        QVERIFY(sheet);
        QCOMPARE(sheet->plan().verb, Core::drillOf({node1Hangs}));
    }

    void aNewSnapshotUpdatesThePrediction()
    {
        Desk desk;
        desk.whatIf().toggle(node1Hangs);
        desk.source.publish(withoutQuorumServerVote());
        QCOMPARE(desk.card(node2).word, u"no quorum"_s);
        QCOMPARE(desk.guestsOn(node2), u"102 · stays down"_s);
    }

    void isLabelledAsASimulationAndOffersNoAction()
    {
        Desk desk;
        desk.window.selection().select(machineSubject(SampleCluster::node(1)));
        desk.whatIf().toggle(node1Hangs);
        QCOMPARE(desk.window.selection().subject(), Subject());
        QVERIFY(!desk.window.actions().action(ActionId::Fence)->isEnabled());
        QVERIFY(!desk.window.actions().action(ActionId::ExportPicture)->isEnabled());
        QVERIFY(desk.window.inspector().facts().note.contains(u"node1 hangs"_s));
        QStringList words;
        for (const QLabel *label : desk.whatIf().findChildren<QLabel *>())
            words << label->text();
        QVERIFY(words.contains(u"Simulation"_s));
        QVERIFY(desk.whatIf().isVisible());
        QVERIFY(!desk.window.topology().view().isVisible());
    }

    void everyFailureIsReachableByKeyboard()
    {
        Desk desk;
        auto *fails = desk.whatIf().findChild<QToolButton *>(u"failures"_s);
        QVERIFY(fails);
        emit fails->findChild<QMenu *>()->aboutToShow();
        const QList<QAction *> all = fails->findChild<QMenu *>()->actions();
        QCOMPARE(all.size(), 11); // with the submenu of supplies
        QCOMPARE(all.first()->text(), u"node1 hangs"_s);
        all.first()->trigger();
        QCOMPARE(desk.whatIf().prediction().failures, QList{node1Hangs});
        QTest::keyClick(desk.whatIf().findChild<QSlider *>(), Qt::Key_Escape);
        QVERIFY(!desk.window.topology().isWhatIf());
        QVERIFY(!desk.window.actions().action(ActionId::WhatIf)->isChecked());
        QVERIFY(desk.window.topology().view().isVisible());
    }

    // The cluster is otherwise healthy, so only the tray icon can alert the user.
    void theTrayShowsALossOfFailover()
    {
        Desk desk;
        const TrayIcon tray(desk.theme, desk.window.clusters());
        QCOMPARE(tray.tone(), Tone::Ok);
        desk.source.publish(withoutQuorumServerVote());
        QCOMPARE(tray.tone(), Tone::Warning);
        QVERIFY2(tray.toolTipText().contains(
                     u"No failover if either node fails: 100, 101 and 102 would stay down"_s),
                 qPrintable(tray.toolTipText()));
    }

    void switchingClustersEndsTheSimulation()
    {
        Desk desk;
        SampleCluster::Source other(SampleCluster::healthy());
        desk.window.addCluster(u"other"_s, other);
        QVERIFY(!desk.window.topology().isWhatIf());
        desk.window.removeCluster(u"other"_s);
    }
};

BINOME_TEST(TstWhatIf)
#include "tst_whatif.moc"

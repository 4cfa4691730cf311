// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/topologypanel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QAction>
#include <QApplication>
#include <QDialogButtonBox>
#include <QInputDialog>
#include <QMenu>
#include <QMouseEvent>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

using namespace Gui;
using namespace Qt::StringLiterals;
using Core::Failure;
using Core::FailureKind;
using Core::Part;
using Core::PartKind;

namespace
{
const Core::NodeName node1(u"node1"_s);
const Part supplyA{PartKind::Supply, u"Power supply A"_s};
const Part supplyB{PartKind::Supply, u"Power supply B"_s};

// Simulates the profile's owner, which returns the drawn parts in the next snapshot.
struct Desk {
    Desk() : source(Sample::proven()), window(theme)
    {
        theme.setReduceMotion(true);
        window.addCluster(u"pve-ha"_s, source);
        window.resize(1280, 900);
        window.show();
        static_cast<void>(QTest::qWaitForWindowExposed(&window)); // also waits for the layout
        window.actions().action(ActionId::WhatIf)->trigger();
        QObject::connect(&whatIf(), &WhatIf::partConnectionsEdited, &window,
                         [this](const auto &drawnParts) {
                             Core::ClusterSnapshot next = *source.snapshot();
                             for (Core::Machine &machine : next.machines)
                                 machine.on = drawnParts.value(machine.name);
                             source.publish(next);
                         });
    }
    WhatIf &whatIf() { return window.topology().whatIf(); }
    PartItem *item(const Part &part) { return whatIf().scene().partItem(part); }
    QAction *choose(const QString &text)
    {
        menu = std::make_unique<QMenu>();
        whatIf().parts().fill(*menu);
        for (QAction *action : menu->findChildren<QAction *>()) {
            if (action->text() == text)
                return action;
        }
        return nullptr;
    }
    QAction *choose(const Part &part, const QString &text)
    {
        menu = std::make_unique<QMenu>();
        whatIf().parts().fill(*menu, part);
        for (QAction *action : menu->actions()) {
            if (action->text() == text)
                return action;
        }
        return nullptr;
    }
    void drag(const QPointF &from, const QPointF &to)
    {
        SimulationView &view = whatIf().view();
        QWidget *ground = view.viewport();
        QTest::mousePress(ground, Qt::LeftButton, {}, view.mapFromScene(from));
        for (const QPointF &on : {(from + to) / 2, to}) {
            const QPoint at = view.mapFromScene(on);
            QMouseEvent event(QEvent::MouseMove, at, ground->mapToGlobal(at), Qt::NoButton,
                              Qt::LeftButton, Qt::NoModifier);
            QApplication::sendEvent(ground, &event);
        }
        QTest::mouseRelease(ground, Qt::LeftButton, {}, view.mapFromScene(to));
    }
    QPointF titleOf(const Core::NodeName &name)
    {
        return whatIf().scene().nodeItem(name)->pos() + QPointF(30, 20);
    }
    QPointF bmcOf(const Core::NodeName &name)
    {
        const QRectF card = whatIf().scene().nodeItem(name)->sceneBoundingRect();
        return {card.center().x(), card.bottom() - 36};
    }
    QPointF titleOf(const Part &part) { return item(part)->pos() + QPointF(20, 12); }

    Theme theme;
    SampleCluster::Source source;
    MainWindow window;
    std::unique_ptr<QMenu> menu;
};
} // namespace

class TstDrawParts : public QObject
{
    Q_OBJECT
private slots:
    void droppingANodeOnASupplyAttachesItAndItsBmc()
    {
        Desk desk;
        QVERIFY(desk.choose(u"Add a power supply"_s));
        desk.choose(u"Add a power supply"_s)->trigger();
        QVERIFY(desk.item(supplyA));
        desk.drag(desk.titleOf(node1), desk.titleOf(supplyA));
        QCOMPARE(desk.whatIf().prediction().failures,
                 (QList<Failure>{{FailureKind::PowerLoss, node1}, {FailureKind::Bmc, node1}}));
        QCOMPARE(desk.item(supplyA)->facts().tone, Tone::Warning);
        QCOMPARE(desk.item(supplyA)->facts().attachedDevices[0].text, u"node1 and its BMC"_s);
        QCOMPARE(desk.source.snapshot()->machines[node1].on.supplies, QStringList{supplyA.name});
        // A second supply feeds the BMC, so the surviving node can see that node1 is off.
        desk.choose(u"Add a power supply"_s)->trigger();
        desk.drag(desk.bmcOf(node1), desk.titleOf(supplyB));
        QCOMPARE(desk.item(supplyA)->facts().tone, Tone::Ok);
        QCOMPARE(desk.item(supplyB)->facts().tone, Tone::Ok);
    }

    // Attaching a machine to a power supply or switch changes the size of both cards.
    void attachingADeviceDoesNotMoveOtherParts()
    {
        const Theme theme;
        TopologyScene scene(theme);
        scene.setViewportSize({1500, 620});
        QList<CardFacts> cards(2);
        cards[0].name = node1;
        cards[1].name = Core::NodeName(u"node2"_s);
        QList<PartFacts> parts(2);
        parts[0].part = supplyA;
        parts[1].part = supplyB;
        scene.showParts(parts);
        scene.show(cards, {});
        const QPointF place = scene.partItem(supplyB)->pos();
        parts[0].attachedDevices
            = {{{node1, false}, u"node1 and its BMC"_s}, {{node1, true}, u"quorum"_s}};
        scene.showParts(parts);
        QCOMPARE(scene.partItem(supplyB)->pos(), place);
        cards[0].chips = QList<ChipFacts>(20);
        scene.show(cards, {});
        QCOMPARE(scene.partItem(supplyB)->pos().x(), place.x());
    }

    void draggingANodeOffASupplyCanBeUndone()
    {
        Desk desk;
        desk.choose(u"Add a power supply"_s)->trigger();
        desk.drag(desk.titleOf(node1), desk.titleOf(supplyA));
        const PartItem *item = desk.item(supplyA);
        const QPointF chip = item->pos() + QPointF(24, 40);
        QVERIFY(item->attachedDeviceAt(item->mapFromScene(chip)));
        const QPointF ground = desk.whatIf().scene().sceneRect().topLeft() + QPointF(4, 4);
        desk.drag(chip, ground);
        QVERIFY(desk.source.snapshot()->machines[node1].on.supplies.isEmpty());
        QVERIFY(desk.item(supplyA)); // the unused supply remains
        desk.whatIf().parts().undoAction().trigger();
        QCOMPARE(desk.source.snapshot()->machines[node1].on.supplies, QStringList{supplyA.name});
        desk.whatIf().parts().undoAction().trigger();
        desk.whatIf().parts().undoAction().trigger();
        QVERIFY(!desk.item(supplyA));
        QVERIFY(!desk.whatIf().parts().undoAction().isEnabled());
    }

    void partsCanBeEditedByKeyboard()
    {
        Desk desk;
        desk.choose(u"Add a switch"_s)->trigger();
        const Part part{PartKind::Switch, u"Switch A"_s};
        desk.choose(part, u"node1"_s)->trigger();
        // The BMC is attached together with its node.
        QVERIFY(!desk.choose(part, u"BMC of node1"_s)->isEnabled());
        QCOMPARE(desk.source.snapshot()->machines[node1].on.switches, QStringList{part.name});
        desk.choose(part, u"Rename…"_s)->trigger();
        auto *dialog = desk.whatIf().findChild<QInputDialog *>();
        QVERIFY(dialog);
        QPushButton *ok = dialog->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Ok);
        dialog->setTextValue({});
        QVERIFY(!ok->isEnabled());
        QCOMPARE(dialog->labelText(), u"The name is missing."_s);
        dialog->setTextValue(u"sw-1"_s);
        QVERIFY(ok->isEnabled());
        ok->click();
        QCOMPARE(desk.source.snapshot()->machines[node1].on.switches, QStringList{u"sw-1"_s});
        desk.choose({PartKind::Switch, u"sw-1"_s}, u"Remove"_s)->trigger();
        QVERIFY(desk.source.snapshot()->machines[node1].on.switches.isEmpty());
    }

    void aNameKeepsItsAmpersandInTheMenus()
    {
        Desk desk;
        Core::ClusterSnapshot next = *desk.source.snapshot();
        next.machines[node1].on.supplies = {u"R&D"_s};
        desk.source.publish(next);
        auto *menu = desk.whatIf().findChild<QToolButton *>(u"failures"_s)->findChild<QMenu *>();
        emit menu->aboutToShow();
        const QList<QAction *> all = menu->actions();
        QVERIFY(std::any_of(all.cbegin(), all.cend(), [](const QAction *action) {
            return action->text().contains(u"R&&D"_s);
        }));
    }

    // Drag support must not break a plain click.
    void clickingAPartSimulatesItsFailure()
    {
        Desk desk;
        desk.choose(u"Add a power supply"_s)->trigger();
        desk.choose(supplyA, u"quorum"_s)->trigger();
        const QList<Failure> loss{{FailureKind::QuorumDisk, {}}};
        QCOMPARE(desk.whatIf().prediction().failures, loss);
        SimulationView &view = desk.whatIf().view();
        const QPoint at = view.mapFromScene(desk.titleOf(supplyA));
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, at);
        QVERIFY(desk.whatIf().prediction().failures.isEmpty());
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, at);
        QCOMPARE(desk.whatIf().prediction().failures, loss);
        // A drag that starts on the background and ends on a node causes no failure.
        desk.drag(desk.whatIf().scene().sceneRect().topLeft() + QPointF(4, 4), desk.titleOf(node1));
        QCOMPARE(desk.whatIf().prediction().failures, loss);
    }
};

BINOME_TEST(TstDrawParts)
#include "tst_drawparts.moc"

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/topologypanel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QTest>

using namespace Gui;

namespace
{
const QString placesCluster = QStringLiteral("pve-ha");

struct PlacesDesk {
    PlacesDesk() : source(SampleCluster::healthy()), window(theme)
    {
        theme.setReduceMotion(true);
        window.addCluster(placesCluster, source);
        window.resize(1280, 800);
        window.show();
        static_cast<void>(QTest::qWaitForWindowExposed(&window)); // also waits for the layout
    }
    TopologyScene &scene() { return window.topology().scene(); }
    QWidget *topologyViewport() { return window.topology().view().viewport(); }
    NodeItem *node(int id) { return scene().nodeItem(SampleCluster::node(id)); }
    QPoint cardHeaderPosition(int id) // on the card, above its guests
    {
        return window.topology().view().mapFromScene(node(id)->pos() + QPointF(60, 20));
    }
    Theme theme;
    SampleCluster::Source source;
    MainWindow window;
};
} // namespace

class TstCardPositions : public QObject
{
    Q_OBJECT
private slots:
    void aContextMenuReleasesTheMouseGrab();
    void theLayoutCanChangeWhileACardIsPressed();
    void aDraggedCardKeepsItsPosition();
};

// The menu consumes the mouse release, so the card never receives it.
void TstCardPositions::aContextMenuReleasesTheMouseGrab()
{
    PlacesDesk desk;
    QTest::mousePress(desk.topologyViewport(), Qt::RightButton, {}, desk.cardHeaderPosition(1));
    QContextMenuEvent menuEvent(QContextMenuEvent::Mouse, desk.cardHeaderPosition(1),
                                desk.topologyViewport()->mapToGlobal(desk.cardHeaderPosition(1)));
    QApplication::sendEvent(desk.topologyViewport(), &menuEvent);
    QWidget *menu = QApplication::activePopupWidget();
    QVERIFY(menu);
    menu->close();
    QVERIFY(!desk.scene().mouseGrabberItem());
    desk.window.actions().action(actionOfPanel(QStringLiteral("configuration")))->trigger();
    desk.window.resize(1600, 1000);
    desk.source.publish(SampleCluster::fencedNode2());
    QVERIFY(desk.scene().moved().isEmpty());
}

void TstCardPositions::theLayoutCanChangeWhileACardIsPressed()
{
    PlacesDesk desk;
    QTest::mousePress(desk.topologyViewport(), Qt::LeftButton, {}, desk.cardHeaderPosition(1));
    const QPointF before = desk.node(2)->pos();
    desk.window.resize(1900, 1000); // as when maximised with the keyboard
    desk.window.resize(1280, 800);
    desk.source.publish(SampleCluster::fencedNode2());
    desk.source.publish(SampleCluster::healthy());
    QCOMPARE(desk.node(2)->pos(), before);
}

void TstCardPositions::aDraggedCardKeepsItsPosition()
{
    PlacesDesk desk;
    const QPointF before = desk.node(1)->pos();
    const QPoint from = desk.cardHeaderPosition(1);
    const auto move = [&](const QPoint &to) {
        QMouseEvent event(QEvent::MouseMove, to, desk.topologyViewport()->mapToGlobal(to),
                          Qt::NoButton, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(desk.topologyViewport(), &event);
    };
    QTest::mousePress(desk.topologyViewport(), Qt::LeftButton, {}, from);
    move(from + QPoint(20, 12));
    move(from + QPoint(40, 24));
    QTest::mouseRelease(desk.topologyViewport(), Qt::LeftButton, {}, from + QPoint(40, 24));
    const QPointF after = desk.node(1)->pos();
    QVERIFY(after != before);
    QCOMPARE(desk.scene().moved().value(SampleCluster::node(1)), after - before);
    desk.source.publish(SampleCluster::counted(SampleCluster::healthy()));
    QCOMPARE(desk.node(1)->pos(), after);
}

BINOME_TEST(TstCardPositions)
#include "tst_cardpositions.moc"

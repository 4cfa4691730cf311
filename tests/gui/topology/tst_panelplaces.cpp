// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/inspector.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QDockWidget>
#include <QScreen>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct SmallDesk {
    SmallDesk() : source(SampleCluster::healthy()), window(theme)
    {
        theme.setReduceMotion(true);
        window.addCluster(u"pve-ha"_s, source);
        window.resize(1280, 760);
        window.show();
        static_cast<void>(QTest::qWaitForWindowExposed(&window));
        QCoreApplication::processEvents(); // the panels have their places
    }
    bool inspector() { return window.inspector().isVisible(); }
    int heightOf(const char *id)
    {
        return window.findChild<QDockWidget *>(QString::fromLatin1(id))->height();
    }
    bool picture() { return window.topology().isVisible(); }
    Theme theme;
    SampleCluster::Source source;
    MainWindow window;
};
} // namespace

class TstPanelPlaces : public QObject
{
    Q_OBJECT
private slots:
    void theFirstWindowLiesWithinTheScreen();
    void aPictureThatCouldNotBeReadGivesItsPlace();
    void aLargeWindowHasRoomForBoth();
    void aTableThatWasAskedForShowsItsRowsBelowABanner();
    void aPanelLeftTallIsAsBeforeAfterARestart();
    void aPanelThatIsWantedHasTheFocus_data();
    void aPanelThatIsWantedHasTheFocus();
};

void TstPanelPlaces::theFirstWindowLiesWithinTheScreen()
{
    Theme theme;
    MainWindow window(theme);
    window.show();
    const QSize screen = window.screen()->availableSize();
    QVERIFY(window.width() <= std::max(screen.width(), window.minimumWidth()));
    QVERIFY(window.height() < screen.height()); // its title bar is above
}

void TstPanelPlaces::aPictureThatCouldNotBeReadGivesItsPlace()
{
    SmallDesk desk;
    const int before = desk.heightOf("timeline");
    QVERIFY(desk.picture());
    desk.window.showPanel(u"configuration"_s);
    QTRY_VERIFY(desk.heightOf("configuration") >= 400);
    QVERIFY(!desk.picture() && !desk.inspector());
    desk.window.findChild<QDockWidget *>(u"configuration"_s)->close();
    QVERIFY(desk.picture() && desk.inspector());
    desk.window.showPanel(u"configuration"_s);
    desk.window.showPanel(u"topology"_s);
    desk.window.showPanel(u"topology"_s); // as a click on the list does
    QVERIFY(desk.picture());
    QTRY_COMPARE(desk.heightOf("timeline"), before);
    QVERIFY(desk.window.topology().view().zoom() > 0.6);
}

void TstPanelPlaces::aLargeWindowHasRoomForBoth()
{
    SmallDesk desk;
    desk.window.showPanel(u"configuration"_s);
    desk.window.resize(1900, 1040);
    QTRY_VERIFY(desk.picture());
}

void TstPanelPlaces::aTableThatWasAskedForShowsItsRowsBelowABanner()
{
    SmallDesk desk;
    desk.source.publish(SampleCluster::splitBrain());
    desk.window.resize(1280, 640);
    desk.window.showPanel(u"guests"_s);
    QTRY_VERIFY(desk.heightOf("guests") >= 170);
    desk.window.showPanel(u"topology"_s); // whose place the timeline leaves as it is
    QTRY_VERIFY(desk.heightOf("timeline") < 170);
}

void TstPanelPlaces::aPanelLeftTallIsAsBeforeAfterARestart()
{
    WindowState state;
    int before = 0;
    {
        SmallDesk desk;
        before = desk.heightOf("timeline");
        desk.window.showPanel(u"configuration"_s);
        QTRY_VERIFY(desk.heightOf("configuration") >= 400);
        state = unpacked(packed(desk.window.state()));
        state.cluster = u"pve-ha"_s;
    }
    SmallDesk desk;
    desk.window.restore(state);
    QTRY_VERIFY(!desk.picture());
    desk.window.showPanel(u"topology"_s);
    QVERIFY(desk.inspector());
    QTRY_COMPARE(desk.heightOf("timeline"), before);
}

void TstPanelPlaces::aPanelThatIsWantedHasTheFocus_data()
{
    QTest::addColumn<QString>("panel");
    for (const QString &id : MainWindow::panelIds()) {
        if (id != u"training"_s)
            QTest::newRow(qPrintable(id)) << id;
    }
}

void TstPanelPlaces::aPanelThatIsWantedHasTheFocus()
{
    QFETCH(const QString, panel);
    SmallDesk desk;
    desk.window.setFocus();
    const qsizetype at = MainWindow::panelIds().indexOf(panel);
    desk.window.actions().action(actionOfPanel(panel))->trigger();
    const QWidget *place = at == 0 ? static_cast<QWidget *>(&desk.window.topology())
                                   : desk.window.findChild<QDockWidget *>(panel);
    QVERIFY(place->isAncestorOf(desk.window.focusWidget()));
}

BINOME_TEST(TstPanelPlaces)
#include "tst_panelplaces.moc"

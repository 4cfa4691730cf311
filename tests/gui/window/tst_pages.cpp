// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerstack.h"
#include "gui/base/switcher.h"
#include "gui/inspector/inspector.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/allclusterspage.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "tests/gui/pveworkdaysource.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QDockWidget>
#include <QLabel>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QScreen>
#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct Laptop {
    Laptop() : source(SampleCluster::healthy()), window(theme)
    {
        theme.setReduceMotion(true);
        window.addCluster(u"pve-ha"_s, source);
        window.resize(1280, 800);
        window.show();
        static_cast<void>(QTest::qWaitForWindowExposed(&window));
    }
    QWidget &page(const QString &id) { return *window.page().pages().page(id); }
    void trigger(ActionId id) { window.actions().action(id)->trigger(); }

    Theme theme;
    SampleCluster::Source source;
    MainWindow window;
};

// The settings of a release with docked panels, with "events" floating.
QByteArray versionOneState(const QRect &floating)
{
    QMainWindow docked;
    for (const QString &id : {u"inspector"_s, u"timeline"_s, u"guests"_s, u"events"_s}) {
        auto *dock = new QDockWidget(&docked);
        dock->setObjectName(id);
        docked.addDockWidget(Qt::BottomDockWidgetArea, dock);
    }
    docked.show();
    auto *events = docked.findChild<QDockWidget *>(u"events"_s);
    events->setFloating(true);
    events->setGeometry(floating);
    return R"({"below":212,"inspector":0,"moved":{"node1":{"x":12,"y":-8}},"panel":"guests",)"
           R"("selectedId":"101","selectedKind":2,"panels":")"
        + docked.saveState().toBase64() + "\"}";
}
} // namespace

class TstPages : public QObject
{
    Q_OBJECT
private slots:
    void pacemakerHasResourcesInsteadOfGuests()
    {
        Laptop laptop;
        const auto *pages = laptop.window.findChild<QListWidget *>(u"panelList"_s);
        QCOMPARE(pages->findItems(u"Guests"_s, Qt::MatchExactly).size(), 1);
        Core::ClusterSnapshot pacemaker = SampleCluster::healthy();
        pacemaker.kind = &Core::pacemakerStack();
        SampleCluster::Source source(pacemaker);
        laptop.window.addCluster(u"pair"_s, source);
        QTRY_COMPARE(pages->findItems(u"Resources"_s, Qt::MatchExactly).size(), 1);
        laptop.window.removeCluster(u"pair"_s);
    }

    void theCurrentPageStaysHighlighted()
    {
        const Laptop laptop;
        const auto *pages = laptop.window.findChild<QListWidget *>(u"panelList"_s);
        const QList<QListWidgetItem *> current{pages->currentItem()};
        const QPoint belowTheEntries(20, pages->viewport()->height() - 2);
        QVERIFY(!pages->itemAt(belowTheEntries));
        QTest::mouseClick(pages->viewport(), Qt::LeftButton, {}, belowTheEntries);
        QCOMPARE(pages->selectedItems(), current);
        QTest::mouseClick(pages->viewport(), Qt::LeftButton, Qt::ControlModifier,
                          pages->visualItemRect(current.first()).center());
        QCOMPARE(pages->selectedItems(), current);
    }

    void aShortcutOpensItsTabOnACombinedPage()
    {
        Laptop laptop;
        const auto *pages = laptop.window.findChild<QListWidget *>(u"panelList"_s);
        laptop.trigger(actionOfPanel(u"journal"_s));
        QCOMPARE(pages->currentItem()->text(), u"Activity"_s);
        const auto *tabs
            = laptop.window.findChild<QWidget *>(u"pageTabs"_s)->findChild<Switcher *>();
        tabs->findChild<QAbstractButton *>()->click();
        QCOMPARE(laptop.window.currentPanel(), u"events"_s);
        laptop.trigger(actionOfPanel(u"nodes"_s));
        QCOMPARE(pages->currentItem()->text(), u"Nodes and power"_s);
    }

    void theGuestsPageOffersTheActionsOfItsSelectedRow()
    {
        Laptop laptop;
        laptop.window.showPanel(u"guests"_s);
        const auto button = [&laptop](const QString &text) -> const QPushButton * {
            for (const QPushButton *one : laptop.page(u"guests"_s).findChildren<QPushButton *>()) {
                if (one->text() == text)
                    return one;
            }
            return nullptr;
        };
        QVERIFY(button(u"Migrate…"_s) && !button(u"More…"_s)->isEnabled());
        laptop.window.selection().select(guestSubject(101));
        QVERIFY(button(u"Console"_s) && button(u"More…"_s)->isEnabled());
    }

    void theCurrentClusterIsNamedAmongTwenty()
    {
        Laptop laptop;
        QMap<QString, QString> saved;
        for (int i = 0; i < 20; ++i)
            saved.insert(u"a%1"_s.arg(i), u"a%1.json"_s.arg(i));
        laptop.window.allClusters().setSavedClusters(saved);
        const auto *name = laptop.window.findChild<QLabel *>(u"currentCluster"_s);
        QVERIFY(name->isVisible());
        QCOMPARE(name->text(), u"pve-ha"_s);
        QCOMPARE(laptop.page(u"guests"_s).windowTitle(), u"pve-ha — Guests"_s);
    }

    void activityOpensTheLogsOfEveryMachine()
    {
        PveWorkdaySource proxmox;
        Laptop laptop;
        laptop.window.addCluster(u"duo"_s, proxmox);
        laptop.window.showPanel(u"events"_s);
        QMenu &menu = laptop.window.page().tabs().logMenu();
        emit menu.aboutToShow();
        QCOMPARE(menu.actions().size(), 8); // three for each node, two for the quorum server
        menu.actions().at(3)->trigger();
        QCOMPARE(proxmox.tools.asked.size(), 1);
        QCOMPARE(proxmox.tools.asked.first().first, Testing::pve2);
    }

    void theFirstWindowFitsTheScreen()
    {
        Theme theme;
        MainWindow window(theme);
        window.show();
        const QSize screen = window.screen()->availableSize();
        QVERIFY(window.width() <= std::max(screen.width(), window.minimumWidth()));
        QVERIFY(window.height() < screen.height());
    }

    void aPageFillsTheAreaAndTakesTheFocus_data()
    {
        QTest::addColumn<QString>("id");
        for (const QString &id : MainWindow::panelIds()) {
            if (id != u"training"_s)
                QTest::newRow(qPrintable(id)) << id;
        }
    }

    void aPageFillsTheAreaAndTakesTheFocus()
    {
        QFETCH(const QString, id);
        PveWorkdaySource proxmox;
        Laptop laptop;
        if (id == u"ha"_s || id == u"tasks"_s) {
            laptop.window.addCluster(u"duo"_s, proxmox);
            laptop.window.setCurrentCluster(u"duo"_s);
        }
        laptop.window.setFocus();
        laptop.trigger(actionOfPanel(id));
        QTRY_COMPARE(laptop.page(id).size(), laptop.window.page().pages().size());
        QVERIFY(laptop.page(id).isAncestorOf(laptop.window.focusWidget()));
        for (const QString &other : MainWindow::panelIds())
            QCOMPARE(laptop.page(other).isVisible(), other == id);
    }

    void anEmptyPageGivesTheFocusToAVisibleControl()
    {
        SampleCluster::Source unpolled(SampleCluster::unpolled());
        Laptop laptop;
        laptop.window.addCluster(u"new"_s, unpolled);
        laptop.window.setCurrentCluster(u"new"_s);
        // The list of accepted problems is empty.
        laptop.page(u"diagnosis"_s).findChild<Switcher *>()->choose(1);
        QStringList withoutFocus;
        for (const QString &id : MainWindow::panelIds()) {
            if (QStringList{u"training"_s, u"ha"_s, u"tasks"_s, u"setup"_s}.contains(id))
                continue; // this cluster does not have these pages
            laptop.window.setFocus();
            laptop.trigger(actionOfPanel(id));
            const QWidget *focused = laptop.window.focusWidget();
            if (!laptop.page(id).isAncestorOf(focused) || !focused->isVisible()
                || focused->focusPolicy() == Qt::NoFocus)
                withoutFocus << id;
        }
        QVERIFY2(withoutFocus.isEmpty(), qPrintable(withoutFocus.join(u' ')));
    }

    void theInspectorAppearsOnlyWithASelection()
    {
        Laptop laptop;
        QVERIFY(!laptop.window.inspector().isVisible());
        laptop.window.selection().select(guestSubject(101));
        QVERIFY(laptop.window.inspector().isVisible());
        laptop.window.showPanel(u"configuration"_s);
        QVERIFY(!laptop.window.inspector().isVisible());
        laptop.window.selection().select({SubjectKind::Verdict, u"data"_s});
        QVERIFY(laptop.window.inspector().isVisible());
        QTest::keyClick(&laptop.window, Qt::Key_Escape);
        QVERIFY(!laptop.window.inspector().isVisible());
    }

    void aDetachedPageReturnsWhenItsWindowIsClosed()
    {
        Laptop laptop;
        QVERIFY(!laptop.window.actions().action(ActionId::DetachPage)->isEnabled());
        for (int round = 0; round < 2; ++round) {
            laptop.window.showPanel(u"guests"_s);
            QVERIFY(laptop.page(u"guests"_s).isVisible());
            laptop.trigger(ActionId::DetachPage);
            QVERIFY(laptop.page(u"guests"_s).isWindow() && laptop.page(u"guests"_s).isVisible());
            QVERIFY(laptop.window.topology().isVisible());
            laptop.page(u"guests"_s).close();
            QTRY_VERIFY(!laptop.page(u"guests"_s).isWindow());
        }
    }

    void noPageStaysDetachedWithoutACluster()
    {
        Laptop laptop;
        laptop.window.page().pages().detach(u"guests"_s);
        laptop.window.removeCluster(u"pve-ha"_s);
        QVERIFY(!laptop.page(u"guests"_s).isVisible());
    }

    void onlyAWideWindowKeepsTheOverviewBesideAPage()
    {
        Laptop laptop;
        laptop.trigger(ActionId::OverviewBeside);
        laptop.window.showPanel(u"guests"_s);
        QVERIFY(!laptop.window.topology().isVisible());
        laptop.window.resize(1920, 1080);
        QTRY_VERIFY(laptop.window.topology().isVisible());
        QVERIFY(laptop.page(u"guests"_s).isVisible());
    }

    void pagesAreRestoredAfterARestart()
    {
        Laptop before;
        before.window.page().pages().detach(u"events"_s);
        before.window.showPanel(u"guests"_s);
        before.window.selection().select(guestSubject(101));
        WindowState state = parseWindowState(serializeWindowState(before.window.state()));
        state.cluster = u"pve-ha"_s;

        Laptop after;
        after.window.restore(state);
        QCOMPARE(after.window.currentPanel(), u"guests"_s);
        QVERIFY(after.page(u"events"_s).isWindow());
        QCOMPARE(after.window.selection().subject(), guestSubject(101));
    }

    void restoresAVersionOneLayout()
    {
        const QRect floating(40, 60, 500, 300);
        WindowState state = parseWindowState(versionOneState(floating));
        QCOMPARE(state.detached.keys(), QStringList{u"events"_s});
        QCOMPARE(state.detached.first().size(), floating.size());
        QCOMPARE(state.moved.value(SampleCluster::node(1)), QPointF(12, -8));
        state.cluster = u"pve-ha"_s;

        Laptop laptop;
        laptop.window.restore(state);
        QCOMPARE(laptop.window.currentPanel(), u"guests"_s);
        QVERIFY(laptop.page(u"events"_s).isWindow());
        QCOMPARE(laptop.window.selection().subject(), guestSubject(101));
    }
};

BINOME_TEST(TstPages)
#include "tst_pages.moc"

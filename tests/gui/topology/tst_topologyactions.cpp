// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionsheet.h"
#include "gui/topology/topologypanel.h"
#include "gui/training/trainingfaults.h"
#include "gui/window/actionmenus.h"
#include "gui/window/mainwindow.h"
#include "gui/window/menuentries.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QAccessible>
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
const Core::NodeName node1 = SampleCluster::node(1);
const Core::NodeName node2 = SampleCluster::node(2);

class ActionsWithRole : public FakeAction::Source
{
public:
    explicit ActionsWithRole(Core::UserRole role) : m_role(role) { }
    Core::UserRole role() const override { return m_role; }

private:
    Core::UserRole m_role;
};

struct Overview {
    explicit Overview(const Core::ClusterSnapshot &snapshot = SampleCluster::healthy(),
                      Core::UserRole role = Core::UserRole::Operator)
        : actions(role), source(snapshot), window(theme)
    {
        theme.setReduceMotion(true);
        window.addCluster(u"pve-ha"_s, source, &actions);
        window.resize(1280, 800);
        window.show();
        static_cast<void>(QTest::qWaitForWindowExposed(&window));
        QObject::connect(&window.menus().faults(), &TrainingFaults::stepsRequested, &window,
                         [this](const QList<LabStep> &steps) {
                             for (const LabStep &step : steps)
                                 labEvents << step.event.join(u' ');
                         });
    }
    TopologyScene &scene() { return window.topology().scene(); }
    TopologyView &view() { return window.topology().view(); }
    ButtonItem &button(const Core::NodeName &node, ButtonRole role = ButtonRole::Action)
    {
        return scene().nodeItem(node)->button(role);
    }
    void click(const QPointF &position)
    {
        QTest::mouseClick(view().viewport(), Qt::LeftButton, {}, view().mapFromScene(position));
    }
    void click(const QGraphicsItem &item) { click(item.sceneBoundingRect().center()); }
    bool focusTopology()
    {
        window.activateWindow();
        view().setFocus();
        return QTest::qWaitForWindowActive(&window);
    }
    void press(Qt::Key key) { QTest::keyClick(window.focusWidget(), key); }
    void enableTrainingMode(const LabTruth &status)
    {
        window.setTrainingCluster(u"pve-ha"_s);
        window.menus().faults().setStatus(status);
    }
    std::optional<Core::Verb> plannedVerb() const
    {
        const auto *sheet = window.findChild<ActionSheet *>();
        return sheet ? sheet->plan().verb : std::nullopt;
    }

    Theme theme;
    ActionsWithRole actions;
    SampleCluster::Source source;
    QStringList labEvents;
    MainWindow window;
};

LabTruth intactLab()
{
    LabTruth status;
    for (const QString &name : {u"node1"_s, u"node2"_s, u"quorum"_s})
        status.machines.insert(name, {});
    return status;
}

// The entries of a menu and of each of its submenus.
QList<QStringList> entriesByMenu(const QMenu &menu)
{
    QList<QStringList> all{{}};
    for (const QAction *action : menu.actions()) {
        if (!action->isSeparator())
            all.first() << action->text();
        if (action->menu())
            all << entriesByMenu(*action->menu());
    }
    return all;
}
} // namespace

class TstTopologyActions : public QObject
{
    Q_OBJECT
private slots:
    void oneClickOpensTheFencePlan()
    {
        Overview overview;
        QCOMPARE(overview.button(node2).facts().text, u"Fence…"_s);
        overview.click(overview.button(node2));
        QCOMPARE(overview.plannedVerb().value_or(Core::Verb()).node, node2);
        QCOMPARE(overview.plannedVerb().value_or(Core::Verb()).kind, Core::VerbKind::Fence);
        QVERIFY(overview.actions.plans.isEmpty()); // nothing runs before the confirmation
    }

    void tabVisitsEveryButtonAndLeavesTheTopology()
    {
        Overview overview;
        overview.enableTrainingMode(intactLab());
        QVERIFY(overview.focusTopology());
        const QList<ButtonItem *> buttons = overview.scene().visibleButtons();
        QVERIFY(buttons.contains(&overview.button(node2)));
        QVERIFY(buttons.contains(&overview.button(node2, ButtonRole::Fault)));
        QVERIFY(buttons.contains(&overview.scene().linkItems().first()->faultButton()));
        for (const ButtonItem *button : buttons) {
            overview.press(Qt::Key_Tab);
            QVERIFY2(button->hasFocus(), qPrintable(button->facts().text));
        }
        overview.press(Qt::Key_Tab);
        QVERIFY(!overview.view().hasFocus());
        for (const ButtonItem *button : QList(buttons.crbegin(), buttons.crend())) {
            overview.press(Qt::Key_Backtab);
            QVERIFY2(button->hasFocus(), qPrintable(button->facts().text));
        }
        overview.press(Qt::Key_Backtab); // the view itself
        overview.press(Qt::Key_Backtab);
        QVERIFY(!overview.view().hasFocus());
    }

    void aScreenReaderGetsTheNameOfEveryItem()
    {
        Overview overview;
        overview.enableTrainingMode(intactLab());
        QVERIFY(overview.focusTopology());
        const QAccessibleInterface *view = QAccessible::queryAccessibleInterface(&overview.view());
        QStringList names;
        for (int i = 0; i < view->childCount(); ++i) {
            QCOMPARE(view->child(i)->parent(), view);
            names << view->child(i)->text(QAccessible::Name);
        }
        QVERIFY(names.contains(u"node2 · Online"_s) && !names.contains(QString()));
        QVERIFY(!names.filter(u"r1 in sync"_s).isEmpty());
        QStringList stops;
        for (qsizetype i = 0; i < overview.scene().visibleButtons().size(); ++i) {
            overview.press(Qt::Key_Tab);
            stops << view->focusChild()->text(QAccessible::Name);
        }
        QCOMPARE(stops.removeDuplicates(), 0);
        const int fence = int(names.indexOf(u"Fence… · node2 · Online"_s));
        QVERIFY(fence >= 0);
        view->child(fence)->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
        QCOMPARE(overview.plannedVerb().value_or(Core::Verb()).node, node2);
    }

    void spaceAndEnterActivateTheFocusedButton()
    {
        for (const Qt::Key key : {Qt::Key_Space, Qt::Key_Return}) {
            Overview overview;
            QVERIFY(overview.focusTopology());
            overview.press(key);
            QVERIFY(!overview.plannedVerb());
            overview.press(Qt::Key_Tab);
            overview.press(Qt::Key_Tab);
            overview.press(key);
            QCOMPARE(overview.plannedVerb().value_or(Core::Verb()).node, node2);
            QVERIFY(overview.actions.plans.isEmpty());
        }
    }

    void aPoweredOffNodeOffersPowerOn()
    {
        Overview overview;
        overview.source.publish(SampleCluster::fencedNode2());
        QCOMPARE(overview.button(node2).facts().text, u"Power on…"_s);
        overview.click(overview.button(node2));
        QCOMPARE(overview.plannedVerb().value_or(Core::Verb()).kind, Core::VerbKind::PowerOn);
    }

    void theReadOnlyRoleGetsAReasonInstead()
    {
        Overview overview(SampleCluster::healthy(), Core::UserRole::Viewer);
        overview.enableTrainingMode(intactLab());
        const QSignalSpy refused(&overview.window.menus(), &ActionMenus::refused);
        for (const ButtonRole role : {ButtonRole::Action, ButtonRole::Fault}) {
            QVERIFY(!overview.button(node2, role).facts().enabled);
            overview.click(overview.button(node2, role));
        }
        QCOMPARE(refused.size(), 2);
        QVERIFY(!overview.plannedVerb());
        QVERIFY(overview.labEvents.isEmpty());
    }

    void onlyTheTrainingClusterOffersFaults()
    {
        Overview overview;
        overview.window.menus().faults().setStatus(intactLab());
        QVERIFY(!overview.button(node1, ButtonRole::Fault).isVisible());
        overview.enableTrainingMode(intactLab());
        QVERIFY(overview.button(node1, ButtonRole::Fault).isVisible());
    }

    void aPlugIsPulledAndPluggedIn()
    {
        Overview overview;
        LabTruth status = intactLab();
        overview.enableTrainingMode(status);
        overview.click(overview.button(node1, ButtonRole::Fault));
        status.machines[u"node1"_s].plugged = false;
        overview.enableTrainingMode(status);
        QCOMPARE(overview.button(node1, ButtonRole::Fault).facts().text, u"Plug in"_s);
        overview.click(overview.button(node1, ButtonRole::Fault));
        QCOMPARE(overview.labEvents, (QStringList{u"power-cut node1"_s, u"boot node1"_s}));
    }

    void everyLinkIsCutAndReconnected()
    {
        Overview overview;
        LabTruth status = intactLab();
        overview.enableTrainingMode(status);
        for (const LinkItem *link : overview.scene().linkItems())
            overview.click(link->faultButton());
        QCOMPARE(overview.labEvents.join(u", "_s),
                 u"cut lan, cut drbd, cut drbd, cut ipmi:node1, cut ipmi:node2, "
                 "cut iscsi:node1, cut iscsi:node2"_s);
        status.cut = {u"lan:node2"_s};
        overview.enableTrainingMode(status);
        overview.click(overview.scene().linkItems().first()->faultButton());
        QCOMPARE(overview.labEvents.last(), u"heal lan:node2"_s);
    }

    void theCountOfGuestsOpensTheGuestsPage()
    {
        Core::ClusterSnapshot snapshot = SampleCluster::healthy();
        for (Core::Machine &machine : snapshot.machines) {
            for (int id = 200; id < 300 && machine.placements.value; ++id)
                *machine.placements.value << Core::VmPlacement{id, node1, false};
        }
        Overview overview(snapshot);
        const NodeItem *card = overview.scene().nodeItem(node1);
        overview.click(card->mapToScene(card->layout().rows.last().rect.center()));
        QCOMPARE(overview.window.currentPanel(), u"guests"_s);
    }

    void aClickSelectsOnReleaseAndTheBackgroundDeselects()
    {
        Overview overview;
        const QPoint head
            = overview.view().mapFromScene(overview.scene().nodeItem(node1)->mapToScene(60, 20));
        QTest::mousePress(overview.view().viewport(), Qt::LeftButton, {}, head);
        QCOMPARE(overview.window.selection().subject(), Subject());
        QTest::mouseRelease(overview.view().viewport(), Qt::LeftButton, {}, head);
        QCOMPARE(overview.window.selection().subject(), machineSubject(node1));
        overview.click(QPointF(0, 2));
        QCOMPARE(overview.window.selection().subject(), Subject());
    }

    void onlyTheUserChangesTheScale()
    {
        Overview overview;
        overview.window.resize(960, 600);
        overview.source.publish(SampleCluster::disagreeing());
        QCOMPARE(overview.view().zoom(), 1.0);
        overview.view().zoomBy(1.25);
        overview.window.resize(1600, 1000);
        overview.source.publish(SampleCluster::healthy());
        QCOMPARE(overview.view().zoom(), 1.25);
        overview.view().fit();
        QCOMPARE(overview.view().zoom(), 1.0);
    }

    void contextMenusAreShortAndDoNotRepeatTheName()
    {
        Overview overview;
        overview.enableTrainingMode(intactLab());
        for (const Subject &subject : {machineSubject(node1), guestSubject(100), guestSubject(103),
                                       resourceSubject(SampleCluster::r1)}) {
            overview.window.menus().open(subject, {}, {ActionId::Fit, ActionId::ExportPicture});
            auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
            QVERIFY(menu);
            for (QStringList entries : entriesByMenu(*menu)) {
                const QString all = entries.join(u'|');
                QVERIFY2(entries.size() <= MenuEntries::limit, qPrintable(all));
                QVERIFY2(!all.contains(subject.id), qPrintable(all));
                QVERIFY2(entries.removeDuplicates() == 0, qPrintable(all));
            }
            menu->close();
        }
    }

    void everyOfferedVerbHasAName()
    {
        const SampleCluster::Source source(SampleCluster::healthy());
        const ClusterView view = viewOf(source.snapshot());
        for (const Core::VerbEntry &entry : Core::allVerbs()) {
            if (entry.place != Core::VerbPlace::Nowhere)
                QVERIFY2(MenuEntries::name({.kind = entry.kind}, view) != u"…"_s, entry.word);
        }
    }

    void thePaletteKeepsFullNames()
    {
        Overview overview;
        overview.enableTrainingMode(intactLab());
        overview.window.actions().action(ActionId::Palette)->trigger();
        const auto *list
            = overview.window.findChild<CommandPalette *>()->findChild<QListWidget *>();
        const auto count = [list](const QString &name) {
            return list->findItems(name, Qt::MatchExactly).size();
        };
        QTRY_COMPARE(count(u"Fence node2"_s), 1);
        QCOMPARE(count(u"Unplug node2"_s), 1);
        QCOMPARE(count(u"Cut the replication link"_s), 1);
    }

    void thePaletteAcceptsTypingWhileItsActionsArePlanned()
    {
        Overview overview;
        overview.window.actions().action(ActionId::Palette)->trigger();
        const auto *palette = overview.window.findChild<CommandPalette *>();
        const auto *note = palette->findChild<QLabel *>(u"whyNot"_s);
        const auto *list = palette->findChild<QListWidget *>();
        palette->findChild<QLineEdit *>()->setText(u"fence node2"_s);
        QCOMPARE(note->text(), u"Loading the cluster actions…"_s);
        QTRY_VERIFY(list->currentItem());
        QVERIFY(list->currentItem()->text().contains(u"node2"));
        QVERIFY(!note->text().startsWith(u"Loading"));
    }
};

BINOME_TEST(TstTopologyActions)
#include "tst_topologyactions.moc"

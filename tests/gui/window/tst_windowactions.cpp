// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/panel.h"
#include "gui/window/windowactions.h"
#include "tests/testmain.h"

#include <QAction>
#include <QSignalSpy>
#include <QTest>
#include <QWidget>

using namespace Gui;

class TstWindowActions : public QObject
{
    Q_OBJECT
private slots:
    void aNoteIsShownWhileTheActionIsEnabled();
    void theShortcutOfABlockedActionShowsWhy();
    void thePagesAreNumberedAsInTheSidebar();
};

void TstWindowActions::aNoteIsShownWhileTheActionIsEnabled()
{
    const QString note = QStringLiteral("A recording plays.");
    const QString reason = QStringLiteral("No cluster is open.");
    QWidget window;
    WindowActions actions(&window);
    const QAction *open = actions.action(ActionId::OpenTraining);
    QCOMPARE(open->toolTip(), QStringLiteral("Training cluster: Proxmox VE 3"));
    actions.setNote(ActionId::OpenTraining, note);
    QCOMPARE(open->toolTip(), note);
    actions.setReason(ActionId::OpenTraining, reason);
    QCOMPARE(open->toolTip(), reason);
    actions.setNote(ActionId::OpenTraining, note);
    QCOMPARE(open->toolTip(), reason);
    actions.setReason(ActionId::OpenTraining, {});
    QCOMPARE(open->toolTip(), note);
    actions.setNote(ActionId::OpenTraining, {});
    QCOMPARE(open->toolTip(), QStringLiteral("Training cluster: Proxmox VE 3"));
}

void TstWindowActions::theShortcutOfABlockedActionShowsWhy()
{
    QWidget window;
    WindowActions actions(&window);
    const QSignalSpy refused(&actions, &WindowActions::refused);
    const QSignalSpy migrated(actions.action(ActionId::Migrate), &QAction::triggered);
    window.show();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    const QString reason = QStringLiteral("Select a guest first.");
    actions.setReason(ActionId::Migrate, reason);
    QTest::keyClick(&window, Qt::Key_M, Qt::ControlModifier);
    QCOMPARE(refused.size(), 1);
    QCOMPARE(refused.first().first().toString(), QStringLiteral("Migrate the selected guest…"));
    QCOMPARE(refused.first().last().toString(), reason);
    QCOMPARE(migrated.size(), 0);
    actions.setReason(ActionId::Migrate, {});
    QTest::keyClick(&window, Qt::Key_M, Qt::ControlModifier);
    QCOMPARE(refused.size(), 1);
    QCOMPARE(migrated.size(), 1);
}

void TstWindowActions::thePagesAreNumberedAsInTheSidebar()
{
    QWidget window;
    WindowActions actions(&window);
    int number = 0;
    for (const Panel &panel : Panel::all()) {
        if (!panel.tabOf && ++number <= 9)
            QCOMPARE(actions.action(actionOfPanel(panel.id))->shortcut(),
                     QKeySequence(QStringLiteral("Ctrl+%1").arg(number)));
    }
    QVERIFY(number >= 9);
}

BINOME_TEST(TstWindowActions)
#include "tst_windowactions.moc"

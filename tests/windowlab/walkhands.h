// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/window/mainwindow.h"
#include "tests/windowlab/walkchance.h"

#include <QAbstractItemView>
#include <QMenu>

namespace Testing
{
// Simulates random user input: each step is one action on the widgets currently on screen. No step
// has an effect outside the window, the lab or this machine: no program is started, no file is
// written and no address is typed.
class RandomUser
{
public:
    RandomUser(Gui::MainWindow &window, const WalkRandom &chance);

    // Performs one step. Returns its description for the log, or an empty string if none was
    // possible.
    QString step();

private:
    using UserAction = QString (RandomUser::*)();
    struct WeightedAction {
        int weight;
        UserAction userAction;
    };

    QWidget *front() const; // the window that takes the next click
    QString describe(const QWidget &widget) const;
    QPoint randomPointIn(const QWidget &widget) const;

    QString chooseMenuEntry(QMenu &menu);
    QString openMenu();
    QString triggerAction();
    QString pressButton();
    QString pressKey();
    QString typeText();
    QString closeDialog();
    QString confirmAction();
    QString clickTopology();
    QString rightClickTopology(); // opens the context menu
    QString dragGuest();
    QString dragCard();
    QString clickTable();
    QString openTableMenu();
    QString resizeWindow();
    QString turnWheel();

    QPoint mapSceneToView(const QPointF &scene) const;
    QString drag(const QPointF &from, const QPointF &to, const QString &what);

    Gui::MainWindow &m_window;
    const WalkRandom &m_random;
};
} // namespace Testing

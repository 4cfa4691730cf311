// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/topology/exportpicture.h"
#include "gui/window/windowactions.h"

namespace Gui
{
class ActionMenus;
class MachineAccess;
class MainWindow;
class Manual;

// What the commands of the menus do, with the dialogs that they need for it, or why they cannot.
class WindowCommands : public QObject
{
    Q_OBJECT
public:
    WindowCommands(MainWindow &window, ActionMenus &menus, MachineAccess &machines);
    void updateReasons() const; // what cannot run now says why

private:
    void connectClusters();
    void connectSelected();
    void connectPicture();
    void connectHelp();
    void openPalette();
    void openPictureMenu(const QPoint &position);
    void chooseRecording();
    void exportPicture();
    void updatePictureReasons() const;
    QString whyNoProfile() const; // to be changed
    QString whyNoExercise() const;
    QString whyNotReconnect() const;

    MainWindow &m_window;
    WindowActions &m_actions;
    ActionMenus &m_menus;
    MachineAccess &m_machines;
    QPointer<Manual> m_manual; // while it is open
};
} // namespace Gui

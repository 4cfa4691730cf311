// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/window/commandpalette.h"

#include <QAction>
#include <QHash>
#include <QObject>

class QMenu;
class QMenuBar;
class QShortcut;

namespace Gui
{
enum class ActionId : quint8 {
    AddCluster,
    OpenOfficeTraining,
    OpenTraining,
    OpenProxmoxPair,
    OpenPacemakerPair,
    OpenRecording,
    CloseCluster,
    ChangeCluster,
    ForgetCluster,
    Refresh,
    ExportPicture,
    ExportReport,
    SaveBundle,
    Settings,
    Lock,
    Quit,
    ToggleTheme,
    ToggleLanguage,
    ToggleTree,
    WhatIf,
    ZoomIn,
    ZoomOut,
    Fit,
    ResetPlaces,
    DetachPage,
    OverviewBeside,
    ResetPanels,
    FullScreen,
    Reconnect,
    CopyFacts,
    Migrate,
    Fence,
    PowerOn,
    PowerOff,
    SplitBrain,
    ReplaceDisk,
    ReplaceQuorumServer,
    ActivateConfiguration,
    CurrentTask,
    NextCluster,
    Palette,
    Manual,
    Help,
    ProgramLog,
    NewerVersion,
    About,
    FirstPanel, // the others follow: see actionOfPanel()
};
ActionId actionOfPanel(const QString &id); // the action that shows the panel

// Every action of the window, built from one table so that menus, shortcuts and the command palette
// stay consistent.
class WindowActions : public QObject
{
    Q_OBJECT
public:
    explicit WindowActions(QWidget *window);

    QAction *action(ActionId id) const { return m_actions.value(int(id)); }
    template <typename Receiver, typename Slot>
    void on(ActionId id, Receiver &receiver, Slot handler)
    {
        connect(action(id), &QAction::triggered, &receiver, std::move(handler));
    }
    void run(ActionId id); // emits refused() if the action is disabled
    void fill(QMenuBar &bar);
    void setClusterMenusVisible(bool visible); // Actions and Go
    QMenu *actionMenu() const { return m_menus.value(2); } // the cluster actions
    // Disables the action and shows the reason as its tooltip. An empty reason enables it.
    void setReason(ActionId id, const QString &disabledReason);
    // Sets the tooltip that the action has while it is enabled. May be empty.
    void setNote(ActionId id, const QString &note);
    void retranslate();
    QList<PaletteEntry> paletteEntries() const;

signals:
    // The shortcut of a disabled action was pressed. Qt itself gives no feedback in that case.
    void refused(const QString &actionName, const QString &disabledReason);

private:
    void addRefusalShortcut(ActionId id, QWidget &window);
    QString toolTip(ActionId id) const;

    QHash<int, QAction *> m_actions;
    QHash<int, QString> m_notes;
    QHash<int, QShortcut *> m_refusals; // enabled while the action is disabled
    QList<QMenu *> m_menus;
};
} // namespace Gui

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
ActionId actionOfPanel(const QString &id); // brings it

// Every action of the window, from one table: menus, keys and the command palette cannot differ.
class WindowActions : public QObject
{
    Q_OBJECT
public:
    explicit WindowActions(QWidget *window);

    QAction *action(ActionId id) const { return m_actions.value(int(id)); }
    template <typename Receiver, typename Slot> void on(ActionId id, Receiver &receiver, Slot does)
    {
        connect(action(id), &QAction::triggered, &receiver, std::move(does));
    }
    void run(ActionId id); // emits refused() if the action is disabled
    void fill(QMenuBar &bar);
    QMenu *actionMenu() const { return m_menus.value(2); } // what is done to the cluster
    // Off with the reason as tool tip; an empty reason switches it on.
    void setReason(ActionId id, const QString &whyNot);
    // What a person should know of it while it can be used, as tool tip; empty: nothing.
    void setNote(ActionId id, const QString &note);
    void retranslate();
    QList<PaletteEntry> paletteEntries() const;

signals:
    // The keys of an action that is off were pressed: Qt itself says nothing then.
    void refused(const QString &wish, const QString &whyNot);

private:
    void answerKeys(ActionId id, QWidget &window);
    QString toolTip(ActionId id) const;

    QHash<int, QAction *> m_actions;
    QHash<int, QString> m_notes;
    QHash<int, QShortcut *> m_refusals; // on while the action is off
    QList<QMenu *> m_menus;
};
} // namespace Gui

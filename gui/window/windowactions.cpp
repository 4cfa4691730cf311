// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/windowactions.h"

#include "gui/base/languages.h"
#include "gui/window/panel.h"

#include <QCoreApplication>
#include <QMenu>
#include <QMenuBar>
#include <QShortcut>

namespace Gui
{
namespace
{
struct Spec {
    ActionId id;
    int menu; // index into menuNames
    const char *text; // untranslated
    const char *keys; // in portable text format
    bool group = false; // has a separator above it
    const char *context = "Gui::WindowActions"; // translation context
};
class Table
{
    Q_DECLARE_TR_FUNCTIONS(Gui::WindowActions)
public:
    static constexpr const char *menuNames[] = {
        QT_TR_NOOP("&Cluster"), QT_TR_NOOP("&View"), QT_TR_NOOP("&Actions"),
        QT_TR_NOOP("&Go"),      QT_TR_NOOP("&Help"),
    };

    // In the order of the menus.
    static constexpr Spec specs[] = {
        {ActionId::AddCluster, 0, QT_TR_NOOP("&Add cluster…"), "Ctrl+N"},
        {ActionId::OpenOfficeTraining, 0, QT_TR_NOOP("Training cluster: Proxmox VE &9"), ""},
        {ActionId::OpenTraining, 0, QT_TR_NOOP("&Training cluster: Proxmox VE 3"), ""},
        {ActionId::OpenProxmoxPair, 0, QT_TR_NOOP("Play the Pro&xmox VE demo"), ""},
        {ActionId::OpenPacemakerPair, 0, QT_TR_NOOP("Play the &Pacemaker demo"), ""},
        {ActionId::OpenRecording, 0, QT_TR_NOOP("Open a rec&ording…"), "Ctrl+O"},
        {ActionId::CloseCluster, 0, QT_TR_NOOP("&Close this cluster"), "Ctrl+W"},
        {ActionId::ChangeCluster, 0, QT_TR_NOOP("Ed&it this cluster…"), ""},
        {ActionId::ForgetCluster, 0, QT_TR_NOOP("Re&move this cluster…"), ""},
        {ActionId::Refresh, 0, QT_TR_NOOP("&Refresh"), "F5", true},
        {ActionId::ExportPicture, 0, QT_TR_NOOP("&Export the topology…"), "Ctrl+E"},
        {ActionId::ExportReport, 0, QT_TR_NOOP("Export the i&ncident report…"), ""},
        {ActionId::SaveBundle, 0, QT_TR_NOOP("Save the &diagnostic bundle…"), ""},
        {ActionId::Settings, 0, QT_TR_NOOP("&Settings…"), "Ctrl+,", true},
        {ActionId::Lock, 0, QT_TR_NOOP("&Lock or unlock Binôme…"), "Ctrl+L"},
        {ActionId::Quit, 0, QT_TR_NOOP("&Quit"), "Ctrl+Q"},
        {ActionId::ToggleTheme, 1, QT_TR_NOOP("Switch &light/dark theme"), "Ctrl+Shift+T"},
        {ActionId::ToggleLanguage, 1, QT_TR_NOOP("Switch &English/French"), "Ctrl+Shift+L"},
        {ActionId::ToggleTree, 1, QT_TR_NOOP("Topology as a &tree"), "Ctrl+T", true},
        {ActionId::WhatIf, 1, QT_TR_NOOP("&Simulate a failure…"), "Ctrl+I"},
        {ActionId::ZoomIn, 1, QT_TR_NOOP("Zoom &in"), "Ctrl++"},
        {ActionId::ZoomOut, 1, QT_TR_NOOP("Zoom &out"), "Ctrl+-"},
        {ActionId::Fit, 1, QT_TR_NOOP("&Reset zoom"), "Ctrl+0"},
        {ActionId::ResetPlaces, 1, QT_TR_NOOP("Reset &machine positions"), "", true},
        {ActionId::DetachPage, 1, QT_TR_NOOP("&Detach this page"), "", true},
        {ActionId::ResetPanels, 1, QT_TR_NOOP("&Attach all pages"), ""},
        {ActionId::OverviewBeside, 1, QT_TR_NOOP("&Keep the overview visible on wide screens"), ""},
        {ActionId::FullScreen, 1, QT_TR_NOOP("F&ull screen"), "F11"},
        {ActionId::Reconnect, 2, QT_TR_NOOP("Re&connect"), "Ctrl+R"},
        {ActionId::CopyFacts, 2, QT_TR_NOOP("Copy details and &evidence"), "Ctrl+Shift+C"},
        {ActionId::Migrate, 2, QT_TR_NOOP("&Migrate the selected guest…"), "Ctrl+M", true},
        {ActionId::Fence, 2, QT_TR_NOOP("&Fence the selected node…"), "Ctrl+Shift+F"},
        {ActionId::PowerOn, 2, QT_TR_NOOP("Po&wer on the selected node…"), "Ctrl+Shift+U"},
        {ActionId::PowerOff, 2, QT_TR_NOOP("Power &off the selected node…"), "Ctrl+Shift+D"},
        {ActionId::SplitBrain, 2, QT_TR_NOOP("Repair a split &brain…"), "Ctrl+B", true},
        {ActionId::ReplaceDisk, 2, QT_TR_NOOP("Replace a failed &disk…"), ""},
        {ActionId::ReplaceQuorumServer, 2, QT_TR_NOOP("Replace the &quorum server…"), ""},
        {ActionId::ActivateConfiguration, 2, QT_TR_NOOP("&Activate the configuration…"), ""},
        {ActionId::CurrentTask, 2, QT_TR_NOOP("Show the current &task"), "Ctrl+J", true},
        {ActionId::NextCluster, 3, QT_TR_NOOP("&Next cluster"), "Ctrl+Tab", true},
        {ActionId::Palette, 4, QT_TR_NOOP("&Find a command…"), "Ctrl+K"},
        {ActionId::Manual, 4, QT_TR_NOOP("&Manual"), "F1"},
        {ActionId::Help, 4, QT_TR_NOOP("&Legend and shortcuts"), "Shift+F1"},
        {ActionId::ProgramLog, 4, QT_TR_NOOP("&Program log"), ""},
        {ActionId::NewerVersion, 4, QT_TR_NOOP("Check for &updates…"), ""},
        {ActionId::About, 4, QT_TR_NOOP("&About Binôme"), "", true},
    };
};

QList<Spec> allSpecs()
{
    QList<Spec> all(std::begin(Table::specs), std::end(Table::specs));
    QList<Spec> pages;
    for (const Panel &panel : Panel::all()) {
        Spec page{actionOfPanel(panel.id), 3, panel.inMenu, panel.keys, false, "Gui::Panel"};
        if (panel.isSetup()) {
            page.menu = 0;
            all.insert(std::ranges::find(all, ActionId::ForgetCluster, &Spec::id), page);
        } else {
            pages << page;
        }
    }
    all = pages + all;
    std::stable_sort(all.begin(), all.end(),
                     [](const Spec &a, const Spec &b) { return a.menu < b.menu; });
    return all;
}

QString withoutAmpersand(QString text)
{
    return text.remove(u'&');
}
} // namespace

ActionId actionOfPanel(const QString &id)
{
    const QList<Panel> &all = Panel::all();
    return ActionId(int(ActionId::FirstPanel)
                    + (std::ranges::find(all, id, &Panel::id) - all.begin()));
}

WindowActions::WindowActions(QWidget *window) : QObject(window)
{
    for (const Spec &spec : allSpecs()) {
        auto *action = new QAction(this);
        action->setShortcut(QKeySequence(QString::fromLatin1(spec.keys)));
        action->setShortcutContext(Qt::WindowShortcut);
        window->addAction(action); // its shortcut works with the menu bar hidden
        m_actions.insert(int(spec.id), action);
        if (!action->shortcut().isEmpty())
            addRefusalShortcut(spec.id, *window);
    }
    action(ActionId::ToggleTree)->setCheckable(true);
    action(ActionId::WhatIf)->setCheckable(true);
    action(ActionId::OverviewBeside)->setCheckable(true);
    action(ActionId::FullScreen)->setCheckable(true);
    retranslate();
}

void WindowActions::addRefusalShortcut(ActionId id, QWidget &window)
{
    auto *keys = new QShortcut(action(id)->shortcut(), &window);
    keys->setEnabled(false);
    connect(keys, &QShortcut::activated, this, [this, id] {
        emit refused(withoutAmpersand(action(id)->text()), action(id)->toolTip());
    });
    m_refusals.insert(int(id), keys);
}

void WindowActions::run(ActionId id)
{
    if (action(id)->isEnabled())
        action(id)->trigger();
    else
        emit refused(withoutAmpersand(action(id)->text()), action(id)->toolTip());
}

void WindowActions::fill(QMenuBar &bar)
{
    for (const char *name : Table::menuNames) {
        m_menus << bar.addMenu(tr(name));
        m_menus.last()->setToolTipsVisible(true);
    }
    for (const Spec &spec : allSpecs()) {
        QMenu *menu = m_menus[spec.menu];
        if (spec.group)
            menu->addSeparator();
        menu->addAction(action(spec.id));
    }
}

void WindowActions::setClusterMenusVisible(bool visible)
{
    for (const QMenu *menu : m_menus.mid(2, 2))
        menu->menuAction()->setVisible(visible);
}

void WindowActions::setReason(ActionId id, const QString &disabledReason)
{
    action(id)->setEnabled(disabledReason.isEmpty());
    if (QShortcut *keys = m_refusals.value(int(id)))
        keys->setEnabled(!disabledReason.isEmpty());
    action(id)->setToolTip(disabledReason.isEmpty() ? toolTip(id) : disabledReason);
}

void WindowActions::setNote(ActionId id, const QString &note)
{
    m_notes.insert(int(id), note);
    if (action(id)->isEnabled())
        action(id)->setToolTip(toolTip(id));
}

QString WindowActions::toolTip(ActionId id) const
{
    const QString note = m_notes.value(int(id));
    return note.isEmpty() ? withoutAmpersand(action(id)->text()) : note;
}

void WindowActions::retranslate()
{
    for (const Spec &spec : allSpecs()) {
        action(spec.id)->setText(QCoreApplication::translate(spec.context, spec.text));
        action(spec.id)->setToolTip(toolTip(spec.id));
    }
    for (qsizetype i = 0; i < m_menus.size(); ++i)
        m_menus[i]->setTitle(tr(Table::menuNames[i]));
}

QList<PaletteEntry> WindowActions::paletteEntries() const
{
    QList<PaletteEntry> entries;
    for (const Spec &spec : allSpecs()) {
        QStringList names;
        for (const QString &name : namesInAllLanguages(spec.context, spec.text))
            names << withoutAmpersand(name);
        entries << PaletteEntry{action(spec.id), names};
    }
    return entries;
}
} // namespace Gui

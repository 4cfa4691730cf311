// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/subject.h"
#include "gui/window/openclusters.h"

#include <QCoreApplication>

namespace Gui
{
class RowModel;

struct PanelBadge {
    QString text; // "85 %", "4"; may be empty
    Tone tone = Tone::Neutral;
};

// Describes a panel that consists of a single table.
struct PanelTable {
    RowModel *(*rows)(QObject *parent) = nullptr; // null if the page creates its own widget
    const char *whenEmpty = nullptr; // untranslated
    int filling = -1; // the column that takes the remaining width
    SubjectKind buttonsFor = SubjectKind::Nothing;
};

// A page of the window, as the navigation, menus, palette, manual and tour list it.
struct Panel {
    QString id; // stored in the settings; also names the chapter of the manual
    const char *title; // untranslated
    const char *inMenu; // the title with its mnemonic
    const char *keys;
    const char *icon; // name in :/icons
    bool inspects = false; // the inspector appears beside it while something is selected
    PanelBadge (*badge)(const OpenCluster &) = nullptr;
    PanelTable table = {};
    bool needsProxmoxVe = false; // Proxmox VE 4 to 9
    // The ID of the first tab of the same page, or null for the first tab itself.
    const char *tabOf = nullptr;
    // Only for a first tab. If null, `title` is used.
    const char *pageTitle = nullptr;

    QString titleForCluster(const ClusterView &view) const; // translated, in the stack's terms
    bool appliesTo(const ClusterView &view) const; // depends on the cluster type
    QString pageId() const { return tabOf ? QString::fromLatin1(tabOf) : id; }
    bool isTraining() const { return id == u"training"; } // shown only for the training cluster
    // Listed only while it is unfinished or open. The Cluster menu always has it.
    bool isSetup() const { return id == u"setup"; }

    static const QList<Panel> &all(); // in the order of the navigation, the overview first
    static QString of(const Subject &subject); // the page that lists the subject; may be empty
    Q_DECLARE_TR_FUNCTIONS(Gui::Panel)
};
} // namespace Gui

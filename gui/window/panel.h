// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/window/openclusters.h"

#include <QCoreApplication>

namespace Gui
{
class RowModel;

struct PanelBadge {
    QString text; // "85 %", "4"; may be empty
    Tone tone = Tone::Neutral;
};

// Of a panel that is a table and nothing else.
struct PanelTable {
    RowModel *(*rows)(QObject *parent) = nullptr; // null: the page makes its widget
    const char *whenEmpty = nullptr; // source
    int filling = -1; // the column that takes the room that the others leave
    bool sentences = false; // stand in that column
};

// A panel as list, menu, keys, palette, manual and tour know it.
struct Panel {
    QString id; // of its dock, and of its chapter in the manual
    const char *title; // source
    const char *inMenu; // the same with the letter that picks it
    const char *keys;
    PanelBadge (*badge)(const OpenCluster &) = nullptr; // what is worth knowing of it
    PanelTable table = {};

    bool isTraining() const { return id == u"training"; } // there on the training cluster alone

    static const QList<Panel> &all(); // in the order of the list; the first one is the picture
    static QString of(const Subject &subject); // id of the one that has more of it; empty: none
    Q_DECLARE_TR_FUNCTIONS(Gui::Panel)
};
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/verbs.h"
#include "gui/base/clusterview.h"
#include "gui/base/subject.h"

#include <QCoreApplication>

class QMenu;

namespace Gui
{
// The names and the structure of the context menus. A menu belongs to one object, so its entries
// do not repeat that object's name.
class MenuEntries
{
    Q_DECLARE_TR_FUNCTIONS(Gui::MenuEntries)
public:
    static constexpr int limit = 10; // entries per menu

    static QString name(const Core::Verb &verb, const ClusterView &view); // "Fence…"
    // The titles of the submenus that lead to the verb.
    static QStringList path(const Core::Verb &verb, const Subject &subject);
    static QString powerTitle() { return tr("Power"); }
    static QString haTitle() { return tr("High availability"); }
    static QString replicationTitle() { return tr("Replication"); }

    static QMenu &submenu(QMenu &menu, const QStringList &path); // creates missing ones
    // Moves the entries beyond the limit into a last submenu, at every level.
    static void enforceLimit(QMenu &menu);

private:
    static QStringList replicationPath(const Core::Verb &verb, const Subject &subject);
};
} // namespace Gui

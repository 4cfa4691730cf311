// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/docklayout.h"

#include "gui/window/panel.h"

#include <QDockWidget>
#include <QMainWindow>

namespace Gui
{
QMap<QString, QRect> floatingPanels(const QByteArray &dockLayout)
{
    if (dockLayout.isEmpty())
        return {};
    // The format is private to Qt, so restore it into a window that is never shown.
    QMainWindow reader;
    for (const Panel &panel : Panel::all()) {
        auto *dock = new QDockWidget(&reader);
        dock->setObjectName(panel.id);
        dock->setAttribute(Qt::WA_DontShowOnScreen);
        reader.addDockWidget(Qt::BottomDockWidgetArea, dock);
    }
    if (!reader.restoreState(dockLayout))
        return {};
    QMap<QString, QRect> floating;
    for (const QDockWidget *dock : reader.findChildren<QDockWidget *>()) {
        if (dock->isFloating() && !dock->isHidden())
            floating.insert(dock->objectName(), dock->geometry());
    }
    return floating;
}
} // namespace Gui

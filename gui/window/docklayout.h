// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QRect>
#include <QString>

namespace Gui
{
// Format version 1 stores the layout as QMainWindow::saveState() of docked panels. Returns the
// geometry of the floating panels by id, or an empty map if the layout is damaged.
QMap<QString, QRect> floatingPanels(const QByteArray &dockLayout);
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/subject.h"

#include <QMap>
#include <QPointF>
#include <QRect>

namespace Gui
{
// The part of the window that survives a restart.
struct WindowState {
    QByteArray geometry;
    QString cluster;
    QString panel;
    Subject selected;
    QMap<Core::NodeName, QPointF> moved;
    QMap<QString, QRect> detached; // pages in windows of their own, by id
    bool overviewBeside = false;
    bool wasOpen = false; // the cluster was open when the program last ended
};

// Serializes the state, except for the geometry and the cluster, for the settings. An invalid value
// is read back as its default.
QByteArray serializeWindowState(const WindowState &state);
WindowState parseWindowState(const QByteArray &text);
} // namespace Gui

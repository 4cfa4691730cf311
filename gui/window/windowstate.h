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
};

// Everything but the geometry and the cluster, as one text for the settings. A damaged value
// reads as its default.
QByteArray packed(const WindowState &state);
WindowState unpacked(const QByteArray &text);
} // namespace Gui

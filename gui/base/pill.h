// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

class QPainter;

// A pill is a short status in a rounded box that has the colours of its tone.
namespace Gui
{
QSize pillSize(const Theme &theme, const QString &text);
// Elides the text if the rectangle is narrower than pillSize().
void paintPill(QPainter &painter, const Theme &theme, const QRectF &rect, const QString &text,
               Tone tone);
} // namespace Gui

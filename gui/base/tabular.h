// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPainter>

namespace Gui
{
// Text with equal-width digits, so that a changing number does not shift its neighbours. Qt has no
// OpenType features before 6.7 (QFont::setFeature) and Inter's digits are proportional, so the
// digits are placed one by one.
qreal tabularWidth(const QFont &font, const QString &text);
// Draws one line, elided on the right if it does not fit.
void drawTabular(QPainter &painter, const QRectF &rect, Qt::Alignment flags, const QString &text);
} // namespace Gui

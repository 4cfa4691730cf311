// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"
#include "gui/topology/cardlayout.h"

#include <QCoreApplication>

class QPainter;

namespace Gui
{
// Paints the parts of a card. Text keeps its size and is elided where it does not fit.
class CardPainter
{
    Q_DECLARE_TR_FUNCTIONS(Gui::CardPainter)
public:
    CardPainter(QPainter &painter, const Theme &theme);

    void paintFrame(const CardFacts &card, const QRectF &rect, bool selected);
    void paintCardHeader(const CardFacts &card, const QRectF &rect);
    void paintGauges(const QList<GaugeFacts> &gauges, const QRectF &rect);
    void paintNote(const CardNote &note);
    void paintRow(const CardRow &row, bool selected);
    void paintPower(const CardFacts &card, const QRectF &rect);

private:
    void paintGroup(const CardRow &row);
    void paintChipText(const CardRow &row, QRectF space);
    void paintMark(const ChipFacts &chip, const QString &mark, const QRectF &rect);
    void paintText(const QString &text, const QRectF &rect, const QFont &font, const QColor &color,
                   Qt::Alignment alignment = Qt::AlignLeft);
    void fill(const QRectF &rect, const QBrush &brush, qreal radius);

    QPainter &m_painter;
    const Theme &m_theme;
    const Tokens &m_colors;
};
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/cardpainter.h"

#include "gui/base/pill.h"
#include "gui/base/shapedtext.h"
#include "gui/topology/chiptext.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QTextLayout>

#include <algorithm>

namespace Gui
{
namespace
{
QRectF centredBand(const QRectF &row, qreal left, const QSizeF &size)
{
    return {QPointF(left, row.center().y() - size.height() / 2), size};
}

bool isAlarming(Tone tone)
{
    return tone == Tone::Bad || tone == Tone::Warning;
}
} // namespace

CardPainter::CardPainter(QPainter &painter, const Theme &theme)
    : m_painter(painter), m_theme(theme), m_colors(theme.colors())
{
    painter.setRenderHint(QPainter::Antialiasing);
}

void CardPainter::paintText(const QString &text, const QRectF &rect, const QFont &font,
                            const QColor &color, Qt::Alignment alignment)
{
    m_painter.setFont(font);
    m_painter.setPen(color);
    drawShaped(m_painter, rect, alignment, shapedText(font, elideWords(font, text, rect.width())));
}

void CardPainter::fill(const QRectF &rect, const QBrush &brush, qreal radius)
{
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(brush);
    m_painter.drawRoundedRect(rect, radius, radius);
}

void CardPainter::paintFrame(const CardFacts &card, const QRectF &rect, bool selected)
{
    const QRectF frame = rect.adjusted(0.5, 0.5, -0.5, -0.5);
    const QColor color = toneMark(m_colors, card.tone);
    const QPen pen(isAlarming(card.tone) || card.stale ? color : m_colors.border, 1,
                   card.tone == Tone::Unknown && card.stale ? Qt::DashLine : Qt::SolidLine);
    m_painter.setPen(selected ? QPen(m_colors.focus, 2) : pen);
    m_painter.setBrush(m_colors.panel);
    m_painter.drawRoundedRect(frame, 10, 10);
}

void CardPainter::paintCardHeader(const CardFacts &card, const QRectF &rect)
{
    paintToneIcon(m_painter, m_colors, card.tone, centredBand(rect, rect.left(), {18, 18}));
    const QFont &font = m_theme.font(TextSize::Title, true);
    QRectF title = rect.adjusted(26, 0, 0, 0);
    QSizeF pill = pillSize(m_theme, card.word);
    const qreal minTitleWidth = std::min(cardTextWidth(font, card.title), title.width() * 0.4);
    pill.setWidth(std::min(pill.width(), title.width() - minTitleWidth - 6));
    paintPill(m_painter, m_theme, centredBand(rect, rect.right() - pill.width(), pill), card.word,
              card.tone);
    title.setRight(rect.right() - pill.width() - 6);
    // Cluster nodes often differ in their last character only.
    paintText(QFontMetricsF(font).elidedText(card.title, Qt::ElideMiddle, title.width()), title,
              font, m_colors.text);
}

void CardPainter::paintGauges(const QList<GaugeFacts> &gauges, const QRectF &rect)
{
    constexpr qreal nameWidth = 36;
    constexpr qreal valueWidth = 88;
    const QFont &font = m_theme.font(TextSize::Small);
    QRectF row(rect.topLeft(), QSizeF(rect.width(), Grid::gaugeHeight));
    for (const GaugeFacts &gauge : gauges) {
        paintText(gauge.name, row, font, m_colors.muted);
        paintText(gauge.text, row, font, m_colors.muted, Qt::AlignRight);
        QRectF bar
            = centredBand(row, row.left() + nameWidth, {row.width() - nameWidth - valueWidth, 6});
        fill(bar, m_colors.sunken, 3);
        if (gauge.fraction) {
            bar.setWidth(bar.width() * *gauge.fraction);
            fill(bar, m_colors.link, 3);
        }
        row.translate(0, Grid::gaugeHeight);
    }
}

void CardPainter::paintNote(const CardNote &note)
{
    const QFont &font = m_theme.font(TextSize::Small);
    const QColor color = toneColor(m_colors, note.tone);
    if (note.rect.height() <= Grid::lineHeight)
        return paintText(note.text, note.rect, font, color);
    // The second line is elided, because a third would be cut through its letters.
    QTextLayout layout(note.text, font);
    layout.beginLayout();
    QTextLine first = layout.createLine();
    first.setLineWidth(note.rect.width());
    layout.endLayout();
    const QRectF line(note.rect.topLeft(), QSizeF(note.rect.width(), Grid::lineHeight));
    paintText(note.text.first(first.textLength()).trimmed(), line, font, color);
    paintText(note.text.sliced(first.textLength()).simplified(),
              line.translated(0, Grid::lineHeight), font, color);
}

void CardPainter::paintGroup(const CardRow &row)
{
    m_painter.setPen(m_colors.border);
    m_painter.setBrush(Qt::NoBrush);
    m_painter.drawRoundedRect(row.rect.adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
    const QRectF title(row.rect.left() + 10, row.rect.top(), row.rect.width() - 20,
                       Grid::groupTitleHeight);
    paintText(row.chip.text, title, m_theme.font(TextSize::Small, true), m_colors.muted);
}

void CardPainter::paintRow(const CardRow &row, bool selected)
{
    if (row.kind == CardRow::Kind::Group)
        return paintGroup(row);
    m_painter.setPen(selected ? QPen(m_colors.focus, 2) : QPen(Qt::NoPen));
    m_painter.setBrush(m_colors.card);
    m_painter.drawRoundedRect(row.rect, 6, 6);
    paintToneIcon(m_painter, m_colors, row.chip.tone,
                  centredBand(row.rect, row.rect.left() + 6, {16, 16}));
    paintChipText(row, row.rect.adjusted(28, 0, -6, 0));
}

void CardPainter::paintChipText(const CardRow &row, QRectF space)
{
    const ChipFacts &chip = row.chip;
    const bool isSummary = row.kind == CardRow::Kind::Summary;
    const QString name = isSummary ? chip.text + QStringLiteral(" ›") : chip.text;
    const QString mark = chip.role.isEmpty() && chip.highlyAvailable ? tr("HA") : chip.role;
    const qreal markWidth = mark.isEmpty() ? 0 : pillSize(m_theme, mark).width();
    QStringList notes{chip.note, chip.brief};
    notes.removeAll(QString());
    const ChipText text = fitChipText(m_theme, name, notes, markWidth, space.width());
    if (text.hasMark) {
        paintMark(chip, mark, centredBand(space, space.right() - markWidth, {markWidth, 18}));
        space.setRight(space.right() - markWidth - chipTextGap);
    }
    const QFont &noteFont = m_theme.font(TextSize::Small);
    const QColor noteColor
        = isAlarming(chip.tone) ? toneColor(m_colors, chip.tone) : m_colors.muted;
    if (text.isNoteBelow) {
        space.setHeight(space.height() / 2);
        paintText(text.note, space.translated(0, space.height() - 1), noteFont, noteColor);
    } else {
        paintText(text.note, space, noteFont, noteColor, Qt::AlignRight);
    }
    space.setHeight(space.height() / qreal(text.name.lines.size()));
    for (const QString &line : text.name.lines) {
        paintText(line, space, m_theme.font(text.name.size),
                  isSummary ? m_colors.link : m_colors.text);
        space.translate(0, space.height());
    }
}

void CardPainter::paintMark(const ChipFacts &chip, const QString &mark, const QRectF &rect)
{
    const bool isGuest = chip.id != 0;
    fill(rect, isGuest ? m_colors.linkFill : m_colors.sunken, rect.height() / 2);
    paintText(mark, rect, m_theme.font(TextSize::Small, true),
              isGuest ? m_colors.link : m_colors.muted, Qt::AlignHCenter);
}

void CardPainter::paintPower(const CardFacts &card, const QRectF &rect)
{
    QString text = card.bmc;
    Tone tone = card.bmcTone;
    if (text.isEmpty()) { // without a BMC, only a response from the node proves its power state
        text = card.stale ? tr("Power state unknown") : tr("Powered on");
        tone = card.stale ? Tone::Unknown : Tone::Ok;
    }
    if (!card.watchdog.isEmpty())
        text = card.bmc.isEmpty() ? card.watchdog : QString(text + u'\n' + card.watchdog);
    const QRectF icon = centredBand(rect, rect.left() + 2, {13, 13});
    m_painter.setPen(QPen(toneMark(m_colors, tone), 1.5, Qt::SolidLine, Qt::RoundCap));
    m_painter.drawArc(icon, 125 * 16, 290 * 16);
    m_painter.drawLine(QPointF(icon.center().x(), icon.top() - 1), icon.center());
    m_painter.setFont(m_theme.font(TextSize::Small));
    m_painter.setPen(m_colors.muted);
    m_painter.drawText(rect.adjusted(24, 0, 0, 0), Qt::AlignVCenter | Qt::TextWordWrap, text);
}
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/rowdelegate.h"

#include "gui/base/quietstyle.h"
#include "gui/base/rowmodel.h"
#include "gui/base/tabular.h"

#include <QTextLayout>

namespace Gui
{
namespace
{
constexpr int margin = 8;
constexpr int signWidth = 16 + 8;
constexpr int twoLines = 36; // height of a two-line row
constexpr int threeLines = 54;
constexpr int oneLine = twoLines / 2;

// Draws as many whole lines as fit, and elides the last one.
void drawWrapped(QPainter &painter, const QRect &room, Qt::Alignment alignment, const QString &text,
                 int lineStep)
{
    const int most = std::max(1, (room.height() + 2) / lineStep);
    QTextLayout layout(text, painter.font());
    QStringList lines;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(room.width());
        if (lines.size() + 1 == most) {
            lines << painter.fontMetrics().elidedText(text.mid(line.textStart()), Qt::ElideRight,
                                                      room.width());
            break;
        }
        lines << text.mid(line.textStart(), line.textLength()).trimmed();
    }
    layout.endLayout();
    painter.drawText(room, int(alignment), lines.join(u'\n'));
}

bool fitsWidth(const QFont &font, const QRect &room, const QString &text)
{
    return tabularWidth(font, text) <= room.width();
}
} // namespace

RowDelegate::RowDelegate(const Theme &theme, QObject *parent)
    : QStyledItemDelegate(parent), m_theme(theme)
{
}

void RowDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                        const QModelIndex &index) const
{
    const Tokens &c = m_theme.colors();
    const bool selected = option.state & QStyle::State_Selected;
    painter->save();
    if (selected)
        painter->fillRect(option.rect, c.linkFill);
    QRect room = option.rect.adjusted(margin, 0, -margin, 0);
    const auto tone = Tone(index.data(ToneRole).toInt());
    if (index.data(SignRole).toBool()) {
        const QPixmap sign = tonePixmap(c, tone, 16, painter->device()->devicePixelRatioF());
        painter->drawPixmap(room.left(), room.center().y() - 7, sign);
        room.setLeft(room.left() + signWidth);
    }
    const bool muted = index.data(MutedRole).toBool();
    painter->setFont(m_theme.font(TextSize::Body));
    painter->setPen(muted ? c.muted : c.text);
    const auto alignment = Qt::Alignment(index.data(Qt::TextAlignmentRole).toInt());
    const QString text = index.data(Qt::DisplayRole).toString();
    const qsizetype second = text.indexOf(u'\n');
    if (second >= 0 && room.height() >= m_theme.scaled(twoLines)) {
        drawTwoPartText(*painter, room, alignment, text.left(second), text.mid(second + 1));
    } else if (room.height() >= m_theme.scaled(twoLines) && !fitsWidth(painter->font(), room, text))
        drawWrapped(*painter, room, alignment, text, m_theme.scaled(oneLine));
    else
        drawTabular(*painter, room, alignment, text);
    if (option.state & QStyle::State_HasFocus && selected && hasKeyboardFocus(option.widget)) {
        painter->setPen(QPen(c.focus, 1));
        painter->drawLine(option.rect.bottomLeft(), option.rect.bottomRight());
    }
    painter->restore();
}

// In a row with space for three lines, a part that is too long for one line gets two. The first
// part has priority.
void RowDelegate::drawTwoPartText(QPainter &painter, const QRect &room, Qt::Alignment alignment,
                                  const QString &first, const QString &second) const
{
    const QFont small = m_theme.font(TextSize::Small);
    const bool hasThreeLines = room.height() >= m_theme.scaled(threeLines);
    const bool firstBroken = hasThreeLines && !fitsWidth(painter.font(), room, first);
    const bool secondBroken = hasThreeLines && !firstBroken && !fitsWidth(small, room, second);
    const int lines = firstBroken || secondBroken ? 3 : 2;
    const QRect upper(room.left(), room.center().y() - lines * m_theme.scaled(oneLine) / 2,
                      room.width(),
                      firstBroken ? 2 * m_theme.scaled(oneLine) : m_theme.scaled(oneLine));
    if (firstBroken)
        drawWrapped(painter, upper, alignment, first, m_theme.scaled(oneLine));
    else
        drawTabular(painter, upper, alignment, first);
    painter.setPen(m_theme.colors().muted);
    painter.setFont(small);
    const QRect lower(room.left(), upper.bottom() + 1, room.width(),
                      secondBroken ? 2 * m_theme.scaled(oneLine) : m_theme.scaled(oneLine));
    if (secondBroken)
        drawWrapped(painter, lower, alignment, second, m_theme.scaled(oneLine));
    else
        drawTabular(painter, lower, alignment, second);
}

QSize RowDelegate::sizeHint(const QStyleOptionViewItem &, const QModelIndex &index) const
{
    if (const QVariant explicitHint = index.data(Qt::SizeHintRole); explicitHint.isValid())
        return explicitHint.toSize();
    const QFont body = m_theme.font(TextSize::Body);
    const QFont small = m_theme.font(TextSize::Small);
    const QString fullText = index.data(Qt::DisplayRole).toString();
    const qreal text = std::max(tabularWidth(body, fullText.section(u'\n', 0, 0)),
                                tabularWidth(small, fullText.section(u'\n', 1)));
    const int sign = index.data(SignRole).toBool() ? signWidth : 0;
    return {int(text) + 1 + sign + 2 * margin, m_theme.scaled(26)};
}
} // namespace Gui

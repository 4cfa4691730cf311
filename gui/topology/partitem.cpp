// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/partitem.h"

#include "gui/base/words.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr qreal padding = 12;
constexpr qreal rowHeight = 24;
constexpr qreal signSpace = 24;
constexpr qreal inside = PartItem::widest - 2 * padding; // text width; the tooltip has the rest
} // namespace

PartItem::PartItem(const Theme &theme, PartFacts facts) : m_theme(theme), m_facts(std::move(facts))
{
    setZValue(2);
    const bool isAddPlaceholder = m_facts.part.name.isEmpty();
    setToolTip(isAddPlaceholder ? QString() : Words::joined({m_facts.part.name, m_facts.note}));
    const qreal name = width(TextSize::Body, true, m_facts.part.name);
    const qreal labelsWidth = (isAddPlaceholder ? 0 : signSpace + name + 8)
        + width(TextSize::Small, false, m_facts.note);
    const QList<QRectF> all = chips();
    qreal attachedDevices = 0;
    for (const QRectF &chip : all)
        attachedDevices = std::max(attachedDevices, chip.right() - padding);
    m_size = {2 * padding + std::max(std::min(labelsWidth, inside), attachedDevices),
              (all.isEmpty() ? 6 + rowHeight : all.constLast().bottom()) + 6};
}

qreal PartItem::width(TextSize size, bool strong, const QString &text) const
{
    return std::ceil(QFontMetricsF(m_theme.font(size, strong)).horizontalAdvance(text)) + 1;
}

QList<QRectF> PartItem::chips() const
{
    QList<QRectF> all;
    QPointF next(padding, 6 + rowHeight + 2);
    for (const PartUserFacts &device : m_facts.attachedDevices) {
        const QSizeF size(width(TextSize::Small, false, device.text) + 16, rowHeight - 4);
        if (next.x() > padding && next.x() + size.width() > padding + inside)
            next = {padding, next.y() + rowHeight};
        all << QRectF(next, size);
        next.rx() += size.width() + 6;
    }
    return all;
}

std::optional<Core::PartUser> PartItem::attachedDeviceAt(const QPointF &position) const
{
    const QList<QRectF> all = chips();
    for (qsizetype i = 0; i < all.size(); ++i) {
        if (all[i].contains(position))
            return m_facts.attachedDevices[i].attachedDevice;
    }
    return std::nullopt;
}

void PartItem::setDropHighlight(bool awaiting)
{
    if (awaiting == std::exchange(m_isDropTarget, awaiting))
        return;
    update();
}

QRectF PartItem::boundingRect() const
{
    return QRectF(QPointF(), m_size).adjusted(-2, -2, 2, 2);
}

void PartItem::paint(QPainter *painter, const QStyleOptionGraphicsItem *, QWidget *)
{
    const Tokens &c = m_theme.colors();
    const bool isAddPlaceholder = m_facts.part.name.isEmpty();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(m_isDropTarget
                        ? QPen(c.focus, 3)
                        : QPen(c.border, 1, isAddPlaceholder ? Qt::DashLine : Qt::SolidLine));
    painter->setBrush(isAddPlaceholder ? QBrush(Qt::NoBrush) : QBrush(c.card));
    painter->drawRoundedRect(QRectF(QPointF(), m_size).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
    QRectF row(padding, 6, m_size.width() - 2 * padding, rowHeight);
    if (!isAddPlaceholder) {
        paintToneIcon(*painter, c, m_facts.tone, {row.left(), row.top() + 4, 16, 16});
        row.setLeft(row.left() + signSpace);
        painter->setFont(m_theme.font(TextSize::Body, true));
        painter->setPen(c.text);
        const QString name = painter->fontMetrics().elidedText(m_facts.part.name, Qt::ElideRight,
                                                               int(row.width()));
        painter->drawText(row, Qt::AlignLeft | Qt::AlignVCenter, name);
        row.setLeft(row.left() + width(TextSize::Body, true, name) + 8);
    }
    painter->setFont(m_theme.font(TextSize::Small));
    painter->setPen(isAddPlaceholder ? c.link : c.muted);
    if (row.width() > signSpace)
        painter->drawText(
            row, Qt::AlignLeft | Qt::AlignVCenter,
            painter->fontMetrics().elidedText(m_facts.note, Qt::ElideRight, int(row.width())));
    const QList<QRectF> all = chips();
    for (qsizetype i = 0; i < all.size(); ++i) {
        painter->setPen(QPen(c.border, 1));
        painter->setBrush(c.sunken);
        painter->drawRoundedRect(all[i], 6, 6);
        painter->setPen(c.text);
        painter->drawText(all[i], Qt::AlignCenter, m_facts.attachedDevices[i].text);
    }
}
} // namespace Gui

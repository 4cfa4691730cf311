// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/cardhalo.h"

#include <QPainter>

namespace Gui
{
CardHalo::CardHalo(QGraphicsItem &card) : QGraphicsItem(&card)
{
    setFlag(ItemStacksBehindParent);
    setAcceptedMouseButtons(Qt::NoButton);
    hide();
}

void CardHalo::setGlow(const QColor &color, qreal strength)
{
    m_color = color;
    m_color.setAlphaF(float(strength * 0.5));
    setVisible(strength > 0);
    update();
}

void CardHalo::paint(QPainter *painter, const QStyleOptionGraphicsItem *, QWidget *)
{
    // The card covers the middle, and blending it would take most of the time of each frame.
    const QRect all = boundingRect().toAlignedRect();
    painter->setClipRegion(QRegion(all) - (all - QMargins(20, 20, 20, 20)), Qt::IntersectClip);
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(Qt::NoPen);
    painter->setBrush(m_color);
    painter->drawRoundedRect(boundingRect().adjusted(1.5, 1.5, -1.5, -1.5), 14, 14);
}
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QGraphicsItem>

namespace Gui
{
// The glow around a card. It is an item of its own, so that its animation leaves the card's cached
// picture intact.
class CardHalo : public QGraphicsItem
{
public:
    explicit CardHalo(QGraphicsItem &card); // the card owns it

    void setGlow(const QColor &color, qreal strength); // from 0, which hides it, to 1

    QRectF boundingRect() const override { return parentItem()->boundingRect(); }
    void paint(QPainter *painter, const QStyleOptionGraphicsItem *, QWidget *) override;

private:
    QColor m_color;
};
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"
#include "gui/inspector/buttonfacts.h"

#include <QGraphicsObject>

namespace Gui
{
// A button on a card or a link. It is hidden while it has no text. An action looks like a push
// button and a fault like a small tag, so that they cannot be confused.
class ButtonItem : public QGraphicsObject
{
    Q_OBJECT
public:
    ButtonItem(const Theme &theme, ButtonRole role, QGraphicsItem *parent);

    const ButtonFacts &facts() const { return m_facts; }
    void setFacts(const ButtonFacts &facts);
    QSizeF size() const { return m_size; }

    QRectF boundingRect() const override { return {QPointF(), m_size}; }
    void paint(QPainter *painter, const QStyleOptionGraphicsItem *, QWidget *) override;

signals:
    void clicked(); // also while disabled, so that the window can show the reason

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QGraphicsSceneMouseEvent *event) override;
    void mouseReleaseEvent(QGraphicsSceneMouseEvent *event) override;
    void mouseDoubleClickEvent(QGraphicsSceneMouseEvent *event) override;

private:
    const QFont &font() const;

    const Theme &m_theme;
    const ButtonRole m_role;
    ButtonFacts m_facts;
    QSizeF m_size{0, 0};
    bool m_pressed = false;
};
} // namespace Gui

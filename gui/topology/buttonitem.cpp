// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/buttonitem.h"

#include <QCursor>
#include <QFontMetrics>
#include <QGraphicsSceneMouseEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QStyleOptionGraphicsItem>

#include <utility>

namespace Gui
{
ButtonItem::ButtonItem(const Theme &theme, ButtonRole role, QGraphicsItem *parent)
    : QGraphicsObject(parent), m_theme(theme), m_role(role)
{
    setAcceptedMouseButtons(Qt::LeftButton);
    setAcceptHoverEvents(true);
    setFlag(ItemIsFocusable);
    hide();
}

const QFont &ButtonItem::font() const
{
    return m_theme.font(m_role == ButtonRole::Action ? TextSize::Body : TextSize::Small);
}

void ButtonItem::setFacts(const ButtonFacts &facts)
{
    if (facts == m_facts)
        return;
    prepareGeometryChange();
    m_facts = facts;
    const int width = QFontMetrics(font()).horizontalAdvance(facts.text);
    if (facts.text.isEmpty())
        m_size = {0, 0};
    else
        m_size = m_role == ButtonRole::Action ? QSizeF(width + 22, 28) : QSizeF(width + 14, 18);
    m_pressed = false; // the release must not trigger an action that the user did not press
    setVisible(!facts.text.isEmpty());
    setToolTip(facts.toolTip);
    setCursor(facts.enabled ? Qt::PointingHandCursor : Qt::ForbiddenCursor);
    update();
}

void ButtonItem::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    if (key != Qt::Key_Space && key != Qt::Key_Return && key != Qt::Key_Enter)
        return event->ignore();
    if (!event->isAutoRepeat()) // a held key would cause a fault and undo it in turn
        emit clicked();
}

void ButtonItem::mousePressEvent(QGraphicsSceneMouseEvent *)
{
    m_pressed = true;
}

void ButtonItem::mouseReleaseEvent(QGraphicsSceneMouseEvent *event)
{
    if (std::exchange(m_pressed, false) && contains(event->pos()))
        emit clicked();
}

// A double click counts once: its second half would undo a fault.
void ButtonItem::mouseDoubleClickEvent(QGraphicsSceneMouseEvent *)
{
}

void ButtonItem::paint(QPainter *painter, const QStyleOptionGraphicsItem *option, QWidget *)
{
    const Tokens &c = m_theme.colors();
    const bool isAction = m_role == ButtonRole::Action;
    const bool hovered = m_facts.enabled && option->state.testFlag(QStyle::State_MouseOver);
    painter->setRenderHint(QPainter::Antialiasing);
    const QColor idleFill = m_facts.enabled ? c.panel : c.sunken;
    const qreal radius = isAction ? 6 : m_size.height() / 2;
    painter->setPen(hovered ? c.focus : c.border);
    painter->setBrush(hovered ? c.linkFill : idleFill);
    painter->drawRoundedRect(boundingRect().adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    if (hasFocus()) {
        painter->setPen(QPen(c.focus, 2));
        painter->drawRoundedRect(boundingRect().adjusted(1, 1, -1, -1), radius, radius);
    }
    const QColor enabledColor = isAction ? c.text : c.link;
    painter->setPen(m_facts.enabled ? enabledColor : c.muted);
    painter->setFont(font());
    painter->drawText(boundingRect(), Qt::AlignCenter, m_facts.text);
}
} // namespace Gui

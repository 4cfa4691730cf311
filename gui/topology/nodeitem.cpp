// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/nodeitem.h"

#include "gui/base/words.h"
#include "gui/inspector/pacemakerchips.h"
#include "gui/topology/cardhalo.h"
#include "gui/topology/cardpainter.h"

#include <QApplication>
#include <QGraphicsSceneMouseEvent>
#include <QStyleOptionGraphicsItem>

#include <algorithm>
#include <utility>

namespace Gui
{
NodeItem::NodeItem(const Theme &theme, CardFacts facts)
    : m_theme(theme), m_facts(std::move(facts)),
      m_action(new ButtonItem(theme, ButtonRole::Action, this)),
      m_fault(new ButtonItem(theme, ButtonRole::Fault, this)),
      m_glow([this, halo = new CardHalo(*this)] {
          halo->setGlow(toneMark(m_theme.colors(), m_facts.tone), m_glow.strength());
      })
{
    setFlag(ItemIsMovable);
    setFlag(ItemSendsGeometryChanges);
    setFlag(ItemUsesExtendedStyleOption); // for exposedRect
    setAcceptedMouseButtons(Qt::LeftButton); // a menu swallows the release of the right button
    setZValue(2);
}

ButtonItem &NodeItem::button(ButtonRole role) const
{
    return role == ButtonRole::Action ? *m_action : *m_fault;
}

bool NodeItem::setFacts(const CardFacts &facts)
{
    if (facts == m_facts)
        return false;
    const bool stateChanged = facts.tone != m_facts.tone || facts.word != m_facts.word
        || facts.views.size() != m_facts.views.size() || facts.bmcTone != m_facts.bmcTone
        || !std::ranges::equal(facts.chips, m_facts.chips, {}, &ChipFacts::tone, &ChipFacts::tone);
    const bool sameGauges = facts.gauges.size() == m_facts.gauges.size();
    m_facts.gauges = facts.gauges;
    const bool onlyGaugesChanged = sameGauges && facts == m_facts;
    m_facts = facts;
    layOut();
    if (stateChanged)
        m_glow.start(m_theme.reduceMotion());
    update(onlyGaugesChanged ? m_layout.gauges : QRectF());
    return true;
}

void NodeItem::setSize(const QSizeF &size)
{
    if (size == m_size)
        return;
    prepareGeometryChange();
    m_size = size;
    layOut();
    update();
}

void NodeItem::layOut()
{
    m_layout = cardLayout(m_facts, m_size);
    m_action->setFacts(m_facts.action);
    m_fault->setFacts(m_facts.fault);
    m_action->setPos(m_layout.foot.right() - m_action->size().width(), m_layout.foot.top() + 6);
    m_fault->setPos(m_layout.fault.right() - m_fault->size().width(), m_layout.fault.top() + 2);
    if (m_facts.kind == Core::MachineKind::QuorumServer && !m_layout.notes.isEmpty())
        m_layout.notes.first().rect.setRight(m_fault->x());
    updateToolTip();
}

// The tooltip has the text that may be elided or dropped.
void NodeItem::updateToolTip()
{
    QStringList lines{Words::joined({m_facts.title, m_facts.word}), m_facts.reason};
    lines << m_facts.lines << m_facts.views;
    for (const GaugeFacts &gauge : std::as_const(m_facts.gauges))
        lines << gauge.name + u' ' + gauge.text;
    for (const CardRow &row : std::as_const(m_layout.rows))
        lines << Words::joined({row.chip.text, row.chip.role, row.chip.note});
    lines << m_facts.bmc << m_facts.watchdog;
    lines.removeAll(QString());
    setToolTip(lines.join(u'\n'));
}

void NodeItem::setSelectedSubject(const Subject &subject)
{
    if (subject == m_selected)
        return;
    m_selected = subject;
    update();
}

QRectF NodeItem::boundingRect() const
{
    return QRectF(QPointF(), m_size).adjusted(-6, -6, 6, 6);
}

const CardRow *NodeItem::rowAt(const QPointF &position) const
{
    for (const CardRow &row : m_layout.rows) {
        if (row.kind != CardRow::Kind::Group && row.rect.contains(position))
            return &row;
    }
    return nullptr;
}

Subject NodeItem::subjectAt(const QPointF &position) const
{
    const CardRow *row = rowAt(position);
    const Subject subject = row ? subjectOf(row->chip) : Subject();
    return subject.kind == SubjectKind::Nothing ? machineSubject(m_facts.name) : subject;
}

bool NodeItem::isBmcAt(const QPointF &position) const
{
    return !m_facts.bmc.isEmpty() && m_layout.foot.contains(position);
}

// A press does not select yet: the inspector would open and move the cards during a drag.
void NodeItem::mousePressEvent(QGraphicsSceneMouseEvent *event)
{
    m_pressed = subjectAt(event->pos());
    m_gesture = Gesture::Click;
    QGraphicsObject::mousePressEvent(event);
}

void NodeItem::mouseMoveEvent(QGraphicsSceneMouseEvent *event)
{
    const QPoint moved = event->screenPos() - event->buttonDownScreenPos(Qt::LeftButton);
    if (m_gesture == Gesture::Click && moved.manhattanLength() >= QApplication::startDragDistance())
        m_gesture = Gesture::Drag;
    if (m_gesture != Gesture::Drag)
        return;
    if (m_pressed.kind == SubjectKind::Guest)
        return emit chipDragged(m_pressed.id.toInt(), event->scenePos());
    m_movingByMouse = true;
    QGraphicsObject::mouseMoveEvent(event);
    m_movingByMouse = false;
}

void NodeItem::mouseReleaseEvent(QGraphicsSceneMouseEvent *event)
{
    const Gesture gesture = std::exchange(m_gesture, Gesture::None);
    QGraphicsObject::mouseReleaseEvent(event);
    if (gesture == Gesture::Drag && m_pressed.kind == SubjectKind::Guest)
        emit chipDropped(m_pressed.id.toInt(), event->scenePos());
    if (gesture != Gesture::Click)
        return;
    const CardRow *row = rowAt(event->pos());
    if (row && row->kind == CardRow::Kind::Summary)
        emit opened({SubjectKind::Guest, {}});
    else
        emit picked(m_pressed);
}

void NodeItem::mouseDoubleClickEvent(QGraphicsSceneMouseEvent *event)
{
    emit opened(subjectAt(event->pos()));
}

QVariant NodeItem::itemChange(GraphicsItemChange change, const QVariant &value)
{
    if (change == ItemPositionChange && m_movingByMouse) {
        const QPointF to = value.toPointF(); // snapped to the grid
        return QPointF(qRound(to.x() / 4) * 4, qRound(to.y() / 4) * 4);
    }
    if (change == ItemPositionHasChanged && m_movingByMouse)
        emit dragged();
    return QGraphicsObject::itemChange(change, value);
}

void NodeItem::paint(QPainter *painter, const QStyleOptionGraphicsItem *option, QWidget *)
{
    const QRectF &exposed = option->exposedRect;
    CardPainter card(*painter, m_theme);
    card.paintFrame(m_facts, {QPointF(), m_size}, m_selected == machineSubject(m_facts.name));
    if (exposed.intersects(m_layout.head))
        card.paintCardHeader(m_facts, m_layout.head);
    if (exposed.intersects(m_layout.gauges))
        card.paintGauges(m_facts.gauges, m_layout.gauges);
    for (const CardNote &note : std::as_const(m_layout.notes))
        card.paintNote(note);
    for (const CardRow &row : std::as_const(m_layout.rows)) {
        if (exposed.intersects(row.rect.adjusted(-1, -1, 1, 1)))
            card.paintRow(
                row, m_selected.kind == SubjectKind::Guest && m_selected == subjectOf(row.chip));
    }
    if (exposed.intersects(m_layout.foot))
        card.paintPower(m_facts, m_layout.foot.adjusted(0, 0, -m_action->size().width() - 4, -4));
}
} // namespace Gui

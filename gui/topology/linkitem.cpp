// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/linkitem.h"

#include "gui/base/pill.h"

#include <QPainter>
#include <QPainterPathStroker>

#include <algorithm>
#include <utility>

namespace Gui
{
LinkItem::LinkItem(const Theme &theme, LinkFacts facts)
    : m_theme(theme), m_facts(std::move(facts)),
      m_fault(new ButtonItem(theme, ButtonRole::Fault, this)), m_glow([this] { update(); })
{
    setAcceptedMouseButtons(Qt::LeftButton); // a menu swallows the release of the right button
}

void LinkItem::setFacts(const LinkFacts &facts)
{
    if (facts == m_facts)
        return;
    if (facts.tone != m_facts.tone || (facts.percent < 0) != (m_facts.percent < 0))
        m_glow.start(m_theme.reduceMotion());
    prepareGeometryChange();
    m_facts = facts;
    layOut();
}

void LinkItem::setPlace(const LinkPlace &place)
{
    if (place == m_place)
        return;
    prepareGeometryChange();
    m_place = place;
    layOut();
}

QPointF LinkItem::faultPosition() const
{
    const qreal width = m_fault->size().width();
    if (Core::leadsToQuorumServer(m_facts.kind)) // on the outer side, above the slanted line
        return {m_place.line.dx() > 0 ? m_label.left() - width - 4 : m_label.right() + 4,
                m_label.top() - 6};
    constexpr qreal roomForBoth = 320;
    if (m_place.labelWidth >= roomForBoth)
        return {m_label.right() + 6, m_label.top() + 1};
    return {m_label.center().x() - width / 2, m_label.bottom()};
}

void LinkItem::layOut()
{
    const QSize preferredSize = pillSize(m_theme, m_facts.label);
    m_label.setSize({std::min(qreal(preferredSize.width()), m_place.labelWidth),
                     qreal(preferredSize.height())});
    m_label.moveCenter(m_place.line.center());

    m_fault->setFacts(m_facts.fault);
    m_fault->setPos(faultPosition());

    QStringList lines{m_facts.label, m_facts.caption, m_facts.addresses, m_facts.wordA,
                      m_facts.wordB};
    lines.removeAll(QString());
    setToolTip(lines.join(u'\n'));
    update();
}

void LinkItem::setSelectedSubject(const Subject &subject)
{
    if (std::exchange(m_selected, subject) != subject)
        update();
}

QRectF LinkItem::boundingRect() const
{
    const QRectF line = QRectF(m_place.line.p1(), m_place.line.p2()).normalized();
    return line.adjusted(-8, -8, 8, 8) | m_label.adjusted(-6, -6, 6, 6);
}

QPainterPath LinkItem::shape() const
{
    QPainterPath line(m_place.line.p1());
    line.lineTo(m_place.line.p2());
    QPainterPathStroker stroker;
    stroker.setWidth(16);
    QPainterPath label;
    label.addRect(m_label);
    return stroker.createStroke(line).united(label);
}

void LinkItem::mousePressEvent(QGraphicsSceneMouseEvent *)
{
    emit picked(Subject(m_facts.subject)); // a copy: the selection can change the layout
}

void LinkItem::mouseDoubleClickEvent(QGraphicsSceneMouseEvent *)
{
    emit opened(Subject(m_facts.subject));
}

void LinkItem::paint(QPainter *painter, const QStyleOptionGraphicsItem *, QWidget *)
{
    if (m_place.line.isNull())
        return;
    painter->setRenderHint(QPainter::Antialiasing);
    if (m_facts.percent >= 0)
        paintProgress(*painter);
    else
        paintHalves(*painter);
    paintLabel(*painter);
}

void LinkItem::paintHalves(QPainter &painter) const
{
    const QLineF &line = m_place.line;
    painter.setPen(tonePen(m_theme.colors(), m_facts.toneA, 2));
    painter.drawLine(line.p1(), line.center());
    painter.setPen(tonePen(m_theme.colors(), m_facts.toneB, 2));
    painter.drawLine(line.p2(), line.center());
}

// A bar that fills from the source, with an arrow at the target.
void LinkItem::paintProgress(QPainter &painter) const
{
    const QColor color = toneMark(m_theme.colors(), m_facts.tone);
    const QLineF line
        = m_facts.flow == Flow::FromB ? QLineF(m_place.line.p2(), m_place.line.p1()) : m_place.line;
    const QPointF step = (line.p2() - line.p1()) / line.length();
    const QLineF bar(line.p1(), m_facts.flow == Flow::None ? line.p2() : line.p2() - step * 10);
    painter.setPen(QPen(m_theme.colors().border, 5, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(bar);
    painter.setPen(QPen(color, 5, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(bar.p1(), bar.pointAt(m_facts.percent / 100));
    if (m_facts.flow == Flow::None)
        return;
    const QPointF side(-step.y() * 7, step.x() * 7);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF({line.p2(), bar.p2() + side, bar.p2() - side}));
}

void LinkItem::paintLabel(QPainter &painter) const
{
    const Tokens &c = m_theme.colors();
    const qreal radius = m_label.height() / 2;
    painter.setBrush(Qt::NoBrush);
    if (const qreal strength = m_glow.strength(); strength > 0) {
        QColor glow = toneMark(c, m_facts.tone);
        glow.setAlphaF(float(strength * 0.5));
        painter.setPen(QPen(glow, 10));
        painter.drawRoundedRect(m_label, radius, radius);
    }
    paintPill(painter, m_theme, m_label, m_facts.label, m_facts.tone);
    if (m_selected == m_facts.subject) {
        painter.setPen(QPen(c.focus, 2));
        painter.drawRoundedRect(m_label, radius, radius);
    }
}
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/changeglow.h"
#include "gui/base/theme.h"
#include "gui/inspector/linkfacts.h"
#include "gui/topology/buttonitem.h"
#include "gui/topology/topologylayout.h"

#include <QGraphicsObject>

namespace Gui
{
// A line with one label. Each half shows the state at its own end, so that a disagreement is
// visible.
class LinkItem : public QGraphicsObject
{
    Q_OBJECT
public:
    LinkItem(const Theme &theme, LinkFacts facts);

    const LinkFacts &facts() const { return m_facts; }
    void setFacts(const LinkFacts &facts);
    void setPlace(const LinkPlace &place);
    void setSelectedSubject(const Subject &subject);
    QRectF labelRect() const { return m_label; }
    ButtonItem &faultButton() const { return *m_fault; }

    QRectF boundingRect() const override;
    QPainterPath shape() const override;
    void paint(QPainter *painter, const QStyleOptionGraphicsItem *, QWidget *) override;

signals:
    void picked(const Gui::Subject &subject);
    void opened(const Gui::Subject &subject);

protected:
    void mousePressEvent(QGraphicsSceneMouseEvent *event) override;
    void mouseDoubleClickEvent(QGraphicsSceneMouseEvent *event) override;

private:
    void layOut();
    QPointF faultPosition() const;
    void paintHalves(QPainter &painter) const;
    void paintProgress(QPainter &painter) const;
    void paintLabel(QPainter &painter) const;

    const Theme &m_theme;
    LinkFacts m_facts;
    LinkPlace m_place;
    QRectF m_label;
    ButtonItem *m_fault;
    Subject m_selected;
    ChangeGlow m_glow;
};
} // namespace Gui

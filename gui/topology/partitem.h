// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/drawnparts.h"
#include "gui/base/theme.h"

#include <QGraphicsItem>

namespace Gui
{
struct PartUserFacts {
    Core::PartUser attachedDevice;
    QString text; // "node1"
    friend bool operator==(const PartUserFacts &, const PartUserFacts &) = default;
};
// A power supply or a switch. One without a name is the placeholder for adding a part.
struct PartFacts {
    Core::Part part;
    Tone tone = Tone::Neutral;
    QString note; // the effect of its failure
    QList<PartUserFacts> attachedDevices;
    friend bool operator==(const PartFacts &, const PartFacts &) = default;
};

// A part in the topology, and a drop target for machines. It only paints its facts.
class PartItem : public QGraphicsItem
{
public:
    static constexpr qreal widest = 320;
    PartItem(const Theme &theme, PartFacts facts);

    const PartFacts &facts() const { return m_facts; }
    QSizeF size() const { return m_size; }
    std::optional<Core::PartUser> attachedDeviceAt(const QPointF &position) const;
    void setDropHighlight(bool awaiting); // highlights it as the drop target

    QRectF boundingRect() const override;
    void paint(QPainter *painter, const QStyleOptionGraphicsItem *option, QWidget *) override;

private:
    QList<QRectF> chips() const; // one per attached device, in order
    qreal width(TextSize size, bool strong, const QString &text) const;

    const Theme &m_theme;
    const PartFacts m_facts;
    QSizeF m_size;
    bool m_isDropTarget = false;
};
} // namespace Gui

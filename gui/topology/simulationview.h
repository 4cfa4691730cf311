// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction/prediction.h"
#include "gui/topology/topologyview.h"

namespace Gui
{
// The simulated topology. A click fails a component; cards and guests cannot be moved. Machines
// and BMCs can be dragged onto the power supplies and switches below them.
class SimulationView : public TopologyView
{
    Q_OBJECT
public:
    explicit SimulationView(TopologyScene &scene, QWidget *parent = nullptr);
    // The failure that a click at this position simulates, if any.
    std::optional<Core::Failure> failureAt(const QPoint &position) const;

signals:
    void failureClicked(const Core::Failure &failure);
    // A part without a name is a request to add one.
    void partClicked(const Core::Part &part);
    void partMenuRequested(const Core::Part &part); // opens at the mouse position
    // `from` is unset if the device was dragged from its card, `to` if it was dropped outside any
    // part.
    void dropped(const Core::PartUser &attachedDevice, const std::optional<Core::Part> &from,
                 const std::optional<Core::Part> &to);

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    struct Grab {
        Core::PartUser attachedDevice;
        std::optional<Core::Part> from;
        QPoint at;
    };
    std::optional<Grab>
    draggableItemAt(const QPoint &position) const; // nullopt if there is nothing to drag
    PartItem *partAt(const QPoint &position) const; // null if no named part is there
    void dragTo(const QPoint &position);
    void setDropTarget(const std::optional<Core::Part> &part);
    void endDrag();

    std::optional<Core::Failure> failureOfCard(const NodeItem &item, const QPointF &position) const;
    Core::NodeName nearestEnd(const LinkFacts &link, const QPointF &position) const;

    TopologyScene &m_scene;
    std::optional<Grab> m_grabbed; // the item under the pressed mouse button
    bool m_dragging = false;
    QPoint m_pressedAt;
    std::optional<Core::Part> m_target; // the part under the dragged device
};
} // namespace Gui

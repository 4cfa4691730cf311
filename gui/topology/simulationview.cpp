// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/simulationview.h"

#include "gui/topology/partseditor.h"
#include "gui/topology/simulatedtopology.h"

#include <QApplication>
#include <QMouseEvent>

#include <cmath>

namespace Gui
{
SimulationView::SimulationView(TopologyScene &scene, QWidget *parent)
    : TopologyView(scene, parent), m_scene(scene)
{
    setObjectName(QStringLiteral("simulation"));
    setDragMode(NoDrag);
    viewport()->setMouseTracking(true);
}

std::optional<Core::Failure> SimulationView::failureOfCard(const NodeItem &item,
                                                           const QPointF &position) const
{
    const CardFacts &card = item.facts();
    if (card.kind == Core::MachineKind::QuorumServer)
        return Core::Failure{Core::FailureKind::QuorumDisk, {}};
    const bool bmc = item.isBmcAt(item.mapFromScene(position));
    return Core::Failure{bmc ? Core::FailureKind::Bmc : Core::FailureKind::Hang, card.name};
}

Core::NodeName SimulationView::nearestEnd(const LinkFacts &link, const QPointF &position) const
{
    const auto distanceTo = [&](const Core::NodeName &node) {
        const NodeItem *item = m_scene.nodeItem(node);
        return item ? std::abs(item->sceneBoundingRect().center().x() - position.x()) : 1e9;
    };
    return distanceTo(link.a) <= distanceTo(link.b) ? link.a : link.b;
}

std::optional<Core::Failure> SimulationView::failureAt(const QPoint &position) const
{
    const QGraphicsItem *item = itemAt(position);
    const QPointF at = mapToScene(position);
    if (const auto *node = dynamic_cast<const NodeItem *>(item))
        return failureOfCard(*node, at);
    if (const auto *link = dynamic_cast<const LinkItem *>(item))
        return failureOf(link->facts(), nearestEnd(link->facts(), at));
    return std::nullopt;
}

PartItem *SimulationView::partAt(const QPoint &position) const
{
    auto *part = dynamic_cast<PartItem *>(itemAt(position));
    return part && !part->facts().part.name.isEmpty() ? part : nullptr;
}

std::optional<SimulationView::Grab> SimulationView::draggableItemAt(const QPoint &position) const
{
    const QPointF at = mapToScene(position);
    if (const PartItem *part = partAt(position)) {
        const auto attachedDevice = part->attachedDeviceAt(part->mapFromScene(at));
        return attachedDevice ? std::optional(Grab{*attachedDevice, part->facts().part, position})
                              : std::nullopt;
    }
    const auto *node = dynamic_cast<const NodeItem *>(itemAt(position));
    if (!node || !m_scene.hasParts())
        return std::nullopt;
    return Grab{{node->facts().name, node->isBmcAt(node->mapFromScene(at))}, {}, position};
}

void SimulationView::setDropTarget(const std::optional<Core::Part> &part)
{
    for (const auto &[targetPart, awaiting] : {std::pair(m_target, false), std::pair(part, true)}) {
        PartItem *item
            = targetPart ? m_scene.partItem(*targetPart) : nullptr; // it may have been removed
        if (item)
            item->setDropHighlight(awaiting);
    }
    m_target = part;
}

void SimulationView::dragTo(const QPoint &position)
{
    const PartItem *part = partAt(position);
    setDropTarget(part ? std::optional(part->facts().part) : std::nullopt);
    const QString name = attachedDeviceName(m_grabbed->attachedDevice);
    m_scene.showDragLabel(part ? QStringLiteral("%1 → %2").arg(name, part->facts().part.name)
                               : name,
                          mapToScene(position));
}

void SimulationView::endDrag()
{
    setDropTarget({});
    m_grabbed.reset();
    m_dragging = false;
    m_scene.endDrag();
}

void SimulationView::mousePressEvent(QMouseEvent *event)
{
    event->accept();
    endDrag();
    m_pressedAt = event->position().toPoint();
    if (event->button() == Qt::LeftButton)
        m_grabbed = draggableItemAt(m_pressedAt);
}

void SimulationView::mouseMoveEvent(QMouseEvent *event)
{
    const QPoint at = event->position().toPoint();
    m_dragging = m_grabbed
        && (m_dragging
            || (at - m_grabbed->at).manhattanLength() >= QApplication::startDragDistance());
    if (m_dragging)
        return dragTo(at);
    const bool isClickable = failureAt(at) || dynamic_cast<const PartItem *>(itemAt(at));
    viewport()->setCursor(isClickable ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void SimulationView::mouseReleaseEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const QPoint at = event->position().toPoint();
    const PartItem *to = partAt(at);
    const std::optional<Core::Part> part = to ? std::optional(to->facts().part) : std::nullopt;
    const std::optional<Grab> draggedItem = m_dragging ? m_grabbed : std::nullopt;
    endDrag();
    if (draggedItem)
        return emit dropped(draggedItem->attachedDevice, draggedItem->from, part);
    if ((at - m_pressedAt).manhattanLength() >= QApplication::startDragDistance())
        return; // a drag from an item that is not draggable is not a click
    if (const auto failure = failureAt(at))
        emit failureClicked(*failure);
    else if (const auto *item = dynamic_cast<const PartItem *>(itemAt(at)))
        emit partClicked(Core::Part(item->facts().part));
}

void SimulationView::mouseDoubleClickEvent(QMouseEvent *event)
{
    event->accept(); // the release toggles, like any other click
}

void SimulationView::contextMenuEvent(QContextMenuEvent *event)
{
    if (const PartItem *part = partAt(event->pos()))
        emit partMenuRequested(Core::Part(part->facts().part));
}

// The mouse button may be released elsewhere.
void SimulationView::hideEvent(QHideEvent *event)
{
    endDrag();
    TopologyView::hideEvent(event);
}
} // namespace Gui

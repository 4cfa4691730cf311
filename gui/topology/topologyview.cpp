// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/topologyview.h"

#include "gui/topology/topologyaccessibility.h"

#include <QAccessible>
#include <QFocusEvent>
#include <QKeyEvent>
#include <QWheelEvent>

#include <algorithm>

namespace Gui
{
TopologyView::TopologyView(TopologyScene &scene, QWidget *parent)
    : QGraphicsView(&scene, parent), m_scene(scene)
{
    setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
    setDragMode(ScrollHandDrag);
    setAlignment(Qt::AlignHCenter | Qt::AlignTop);
    setTransformationAnchor(AnchorUnderMouse);
    setViewportUpdateMode(MinimalViewportUpdate);
    setFrameShape(NoFrame);
    fit();
    installTopologyAccessibility();
}

void TopologyView::fit()
{
    setZoom(1);
}

void TopologyView::zoomBy(qreal factor)
{
    setZoom(std::clamp(zoom() * factor, 0.25, 4.0));
}

void TopologyView::setZoom(qreal zoom)
{
    const qreal scale = zoom * m_scene.textScale();
    setTransform(QTransform::fromScale(scale, scale));
    emit zoomChanged(zoom);
}

void TopologyView::focusButton(ButtonItem *button)
{
    m_scene.setFocusItem(button, Qt::TabFocusReason);
    if (button)
        ensureVisible(button);
    QAccessibleEvent focus(button ? static_cast<QObject *>(button) : this, QAccessible::Focus);
    QAccessible::updateAccessibility(&focus);
}

// QGraphicsView offers Tab to the scene first, which would return to the last focused button.
bool TopologyView::event(QEvent *event)
{
    if (event->type() == QEvent::KeyPress) {
        const auto *press = static_cast<QKeyEvent *>(event);
        const bool isTab = press->key() == Qt::Key_Tab || press->key() == Qt::Key_Backtab;
        const bool back
            = press->key() == Qt::Key_Backtab || press->modifiers() == Qt::ShiftModifier;
        if (isTab && !press->modifiers().testFlag(Qt::ControlModifier))
            return focusNextPrevChild(!back);
    }
    return QGraphicsView::event(event);
}

bool TopologyView::focusNextPrevChild(bool next)
{
    const QList<ButtonItem *> buttons = m_scene.visibleButtons();
    const qsizetype current = buttons.indexOf(m_scene.focusItem()); // -1: the view itself
    const qsizetype target = current + (next ? 1 : -1);
    if (!hasFocus() || target < -1 || target >= buttons.size())
        return QGraphicsView::focusNextPrevChild(next);
    focusButton(buttons.value(target));
    return true;
}

void TopologyView::focusInEvent(QFocusEvent *event)
{
    QGraphicsView::focusInEvent(event);
    const QList<ButtonItem *> buttons = m_scene.visibleButtons();
    if (event->reason() == Qt::TabFocusReason)
        focusButton(nullptr);
    else if (event->reason() == Qt::BacktabFocusReason)
        focusButton(buttons.value(buttons.size() - 1));
}

// Scroll bars do not count: they would change the layout that made them appear.
void TopologyView::resizeEvent(QResizeEvent *event)
{
    m_scene.setViewportSize(QSizeF(contentsRect().size()) / m_scene.textScale());
    QGraphicsView::resizeEvent(event);
}

void TopologyView::wheelEvent(QWheelEvent *event)
{
    if (!event->modifiers().testFlag(Qt::ControlModifier) || event->angleDelta().y() == 0)
        return QGraphicsView::wheelEvent(event);
    zoomBy(event->angleDelta().y() > 0 ? 1.15 : 1 / 1.15);
    event->accept();
}
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/deferredrefresh.h"

#include <QApplication>
#include <QLayout>
#include <QWidget>

#include <utility>

namespace Gui
{
namespace
{
// From the inside out, because a new layout can change the size that its widget asks for.
void layOutIfVisible(QWidget &widget)
{
    if (!widget.isVisible())
        return;
    for (QWidget *child : widget.findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        layOutIfVisible(*child);
    if (widget.layout())
        widget.layout()->activate();
}
} // namespace

DeferredRefresh::DeferredRefresh(std::function<void()> refresh) : m_refresh(std::move(refresh))
{
}

void DeferredRefresh::request()
{
    if (std::exchange(m_isRequested, true))
        return;
    QCoreApplication::instance()->installEventFilter(this); // a page may have a window of its own
    QMetaObject::invokeMethod(this, &DeferredRefresh::runIfRequested, Qt::QueuedConnection);
}

bool DeferredRefresh::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Expose) // it paints at once
        runIfRequested();
    if (event->type() != QEvent::UpdateRequest || !watched->isWidgetType())
        return false;
    QCoreApplication::postEvent(watched, new QEvent(QEvent::UpdateRequest), Qt::LowEventPriority);
    return true;
}

void DeferredRefresh::runIfRequested()
{
    if (!std::exchange(m_isRequested, false))
        return;
    m_refresh();
    for (QWidget *window : QApplication::topLevelWidgets())
        layOutIfVisible(*window);
    QMetaObject::invokeMethod(this, &DeferredRefresh::resumePainting, Qt::QueuedConnection);
}

void DeferredRefresh::resumePainting()
{
    if (!m_isRequested)
        QCoreApplication::instance()->removeEventFilter(this);
}
} // namespace Gui

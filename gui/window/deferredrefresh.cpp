// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/deferredrefresh.h"

#include <QCoreApplication>

#include <utility>

namespace Gui
{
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

bool DeferredRefresh::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() == QEvent::UpdateRequest || event->type() == QEvent::Expose)
        runIfRequested();
    return false;
}

void DeferredRefresh::runIfRequested()
{
    if (!std::exchange(m_isRequested, false))
        return;
    QCoreApplication::instance()->removeEventFilter(this);
    m_refresh();
}
} // namespace Gui

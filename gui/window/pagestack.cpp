// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/pagestack.h"

#include "gui/base/widgets.h"
#include "gui/window/fillingstack.h"

#include <QEvent>
#include <QGuiApplication>

namespace Gui
{
namespace
{
constexpr int widthForTwoPages = 1300;

bool takesKeyboardFocus(const QWidget &widget, const QWidget &page)
{
    return (widget.focusPolicy() & Qt::TabFocus) != 0 && !widget.focusProxy() && widget.isEnabled()
        && page.isAncestorOf(&widget) && widget.isVisibleTo(&page);
}

// An empty page hides its list. The focus then goes to its first control.
QWidget *focusTargetOf(QWidget &page, QWidget &preferred)
{
    QWidget *target = &preferred;
    while (target->focusProxy())
        target = target->focusProxy();
    if (takesKeyboardFocus(*target, page))
        return target;
    for (QWidget *next = page.nextInFocusChain(); next != &page; next = next->nextInFocusChain()) {
        if (takesKeyboardFocus(*next, page))
            return next;
    }
    return &preferred;
}
} // namespace

PageStack::PageStack(QWidget *parent) : QWidget(parent), m_stack(new FillingStack(this))
{
    // A hidden page must not impose its minimum size on the window.
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    setLayout(hbox({{m_stack, 3}}, 10));
}

void PageStack::add(const QString &id, QWidget *page, QWidget *focus)
{
    m_pages.insert(id, page);
    m_focus.insert(id, focus);
    if (id == overviewId)
        static_cast<QBoxLayout *>(layout())->insertWidget(0, page, 2);
    else
        m_stack->addWidget(page);
    page->installEventFilter(this);
    arrange();
}

void PageStack::showPage(const QString &id)
{
    QWidget *targetPage = page(id);
    if (!targetPage)
        return;
    if (targetPage->isWindow()) {
        targetPage->raise();
        targetPage->activateWindow();
    } else {
        m_current = id;
        arrange();
    }
    focusTargetOf(*targetPage, *m_focus.value(id))->setFocus();
    emit currentChanged();
}

void PageStack::detach(const QString &id, const QRect &geometry)
{
    QWidget *leaving = page(id);
    if (!leaving || id == overviewId || leaving->isWindow())
        return;
    const QSize size = this->size();
    if (id == m_current)
        showPage(overviewId);
    m_stack->removeWidget(leaving);
    leaving->setParent(this, Qt::Window);
    leaving->addActions(window()->actions()); // for their shortcuts
    // The screen on which the page was last shown may have been disconnected.
    if (geometry.isValid() && QGuiApplication::screenAt(geometry.center()))
        leaving->setGeometry(geometry);
    else
        leaving->resize(size);
    leaving->show();
}

void PageStack::attach(QWidget &page)
{
    for (QAction *action : window()->actions())
        page.removeAction(action);
    page.setParent(m_stack, Qt::Widget);
    m_stack->addWidget(&page);
    arrange();
}

void PageStack::attachAll()
{
    for (QWidget *page : std::as_const(m_pages)) {
        if (page->isWindow())
            attach(*page);
    }
}

QMap<QString, QRect> PageStack::detached() const
{
    QMap<QString, QRect> windows;
    for (auto page = m_pages.cbegin(); page != m_pages.cend(); ++page) {
        if (page.value()->isWindow())
            windows.insert(page.key(), page.value()->geometry());
    }
    return windows;
}

void PageStack::setOverviewBeside(bool beside)
{
    m_overviewBeside = beside;
    arrange();
}

void PageStack::arrange()
{
    const bool onOverview = m_current == overviewId;
    if (!onOverview)
        m_stack->setCurrentWidget(page(m_current));
    m_stack->setVisible(!onOverview);
    if (QWidget *overview = page(overviewId))
        overview->setVisible(onOverview || (m_overviewBeside && width() >= widthForTwoPages));
}

void PageStack::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrange();
}

bool PageStack::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Close) {
        // Queued, because the window that is closing must not be destroyed inside its own event.
        auto *page = static_cast<QWidget *>(watched);
        QMetaObject::invokeMethod(
            page, [this, page] { attach(*page); }, Qt::QueuedConnection);
    }
    return QWidget::eventFilter(watched, event);
}
} // namespace Gui

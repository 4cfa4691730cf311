// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/topologyaccessibility.h"

#include "gui/base/words.h"
#include "gui/topology/topologyview.h"

#include <QAccessibleObject>
#include <QAccessibleWidget>

namespace Gui
{
namespace
{
QString spokenNameOf(const QGraphicsObject *item)
{
    if (const auto *card = qobject_cast<const NodeItem *>(item))
        return Words::joined({card->facts().title, card->facts().word});
    if (const auto *link = qobject_cast<const LinkItem *>(item))
        return Words::joined({Words::linkKind(link->facts().kind), link->facts().a.text(),
                              link->facts().b.text(), link->facts().label});
    if (const auto *button = qobject_cast<const ButtonItem *>(item))
        return Words::joined({button->facts().text, spokenNameOf(button->parentObject())});
    return {};
}

class AccessibleTopologyItem : public QAccessibleObject, public QAccessibleActionInterface
{
public:
    using QAccessibleObject::QAccessibleObject;

    QAccessibleInterface *parent() const override
    {
        return QAccessible::queryAccessibleInterface(view());
    }
    QWindow *window() const override { return view() ? view()->window()->windowHandle() : nullptr; }
    QAccessibleInterface *child(int) const override { return nullptr; }
    int childCount() const override { return 0; }
    int indexOfChild(const QAccessibleInterface *) const override { return -1; }

    QString text(QAccessible::Text kind) const override
    {
        if (kind == QAccessible::Name)
            return spokenNameOf(item());
        return kind == QAccessible::Description ? item()->toolTip() : QString();
    }
    QAccessible::Role role() const override
    {
        return button() ? QAccessible::Button : QAccessible::Graphic;
    }
    QAccessible::State state() const override
    {
        QAccessible::State state;
        state.invisible = !item()->isVisible();
        state.focusable = button() != nullptr;
        state.focused = item()->hasFocus();
        state.disabled = button() && !button()->facts().enabled;
        return state;
    }
    QRect rect() const override
    {
        if (!view())
            return {};
        const QRect inView = view()->mapFromScene(item()->sceneBoundingRect()).boundingRect();
        return inView.translated(view()->viewport()->mapToGlobal(QPoint()));
    }

    void *interface_cast(QAccessible::InterfaceType type) override
    {
        if (type == QAccessible::ActionInterface && button())
            return static_cast<QAccessibleActionInterface *>(this);
        return nullptr;
    }
    QStringList actionNames() const override { return {pressAction()}; }
    QStringList keyBindingsForAction(const QString &) const override { return {}; }
    void doAction(const QString &name) override
    {
        if (name == pressAction())
            emit button()->clicked();
    }

private:
    QGraphicsObject *item() const { return qobject_cast<QGraphicsObject *>(object()); }
    ButtonItem *button() const { return qobject_cast<ButtonItem *>(object()); }
    QGraphicsView *view() const
    {
        return item()->scene() ? item()->scene()->views().value(0) : nullptr;
    }
};

class AccessibleTopologyView : public QAccessibleWidget
{
public:
    explicit AccessibleTopologyView(TopologyView *view)
        : QAccessibleWidget(view, QAccessible::Grouping), m_view(view)
    {
    }

    int childCount() const override { return int(items().size()); }
    QAccessibleInterface *child(int index) const override
    {
        return QAccessible::queryAccessibleInterface(items().value(index));
    }
    int indexOfChild(const QAccessibleInterface *child) const override
    {
        return child ? int(items().indexOf(child->object())) : -1;
    }
    QAccessibleInterface *focusChild() const override
    {
        QGraphicsItem *focused = m_view->scene() ? m_view->scene()->focusItem() : nullptr;
        return focused ? QAccessible::queryAccessibleInterface(focused->toGraphicsObject())
                       : nullptr;
    }

private:
    QObjectList items() const
    {
        const auto *scene = qobject_cast<TopologyScene *>(m_view->scene());
        QObjectList all;
        if (!scene)
            return all;
        for (const CardFacts &card : scene->cards())
            all << scene->nodeItem(card.name);
        for (LinkItem *link : scene->linkItems())
            all << link;
        for (ButtonItem *button : scene->visibleButtons())
            all << button;
        return all;
    }

    TopologyView *m_view;
};

QAccessibleInterface *makeTopologyInterface(const QString &, QObject *object)
{
    if (auto *view = qobject_cast<TopologyView *>(object))
        return new AccessibleTopologyView(view);
    const bool isItem = qobject_cast<NodeItem *>(object) || qobject_cast<LinkItem *>(object)
        || qobject_cast<ButtonItem *>(object);
    return isItem ? new AccessibleTopologyItem(object) : nullptr;
}
} // namespace

void installTopologyAccessibility()
{
    QAccessible::installFactory(makeTopologyInterface);
}
} // namespace Gui

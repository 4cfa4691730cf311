// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/topology/buttonitem.h"
#include "gui/topology/linkitem.h"
#include "gui/topology/nodegauges.h"
#include "gui/topology/nodeitem.h"
#include "gui/topology/partitem.h"
#include "gui/topology/topologylayout.h"

#include <QGraphicsScene>
#include <QHash>

namespace Gui
{
struct TopologyButton {
    Subject subject; // a machine or a link
    ButtonRole role = ButtonRole::Action;
    ButtonFacts facts;
    friend bool operator==(const TopologyButton &, const TopologyButton &) = default;
};

// The topology of one cluster. show() repaints only the items whose facts changed. Main thread.
class TopologyScene : public QGraphicsScene
{
    Q_OBJECT
public:
    explicit TopologyScene(const Theme &theme, QObject *parent = nullptr);

    // Returns false if nothing changed.
    bool show(const ClusterView &view, const ClusterSource &source);
    // Returns false if nothing changed.
    bool show(const QList<CardFacts> &cards, const QList<LinkFacts> &links);
    void showParts(const QList<PartFacts> &parts); // beside or below the machines
    const QList<TopologyButton> &buttons() const { return m_buttons; }
    void setButtons(const QList<TopologyButton> &buttons);
    // The view enlarges the whole drawing by this factor, to follow the system's font size.
    qreal textScale() const { return m_textScale; }
    void setViewportSize(const QSizeF &room); // the size of the view, in scene units
    void setSelectedSubject(const Subject &subject);
    void restyle(); // after a change of theme or language
    // Enables caching cards as pixmaps. Disable it to paint at another scale.
    void setCaching(bool caching);
    bool isCaching() const { return m_caching; }

    // The offsets by which the user dragged cards. They are saved with the settings.
    const QMap<Core::NodeName, QPointF> &moved() const { return m_moved; }
    void setCardOffsets(const QMap<Core::NodeName, QPointF> &moved);

    const QList<CardFacts> &cards() const { return m_cards; }
    const QList<LinkFacts> &links() const { return m_links; } // before drawnLinks() merges some
    NodeItem *nodeItem(const Core::NodeName &name) const { return m_nodeItems.value(name); }
    QList<LinkItem *> linkItems() const; // in the order of drawnLinks()
    QList<ButtonItem *> visibleButtons() const; // in tab order: cards, then links
    // The item for adding a part does not count.
    bool hasParts() const { return m_partItems.size() > 1; }
    PartItem *partItem(const Core::Part &part) const; // null if the part is not shown
    // A text that follows the pointer during a drag.
    void showDragLabel(const QString &labelText, const QPointF &position);
    void endDrag();

signals:
    void cardsChanged();
    void picked(const Gui::Subject &subject); // the subject is Nothing for a background click
    void opened(const Gui::Subject &subject);
    // Emitted when a guest is dropped on another node's card.
    void guestDropped(int guest, const Core::NodeName &node);
    void buttonClicked(const Gui::Subject &subject, Gui::ButtonRole role);

protected:
    void mousePressEvent(QGraphicsSceneMouseEvent *event) override;

private:
    ButtonFacts buttonOf(const Subject &subject, ButtonRole role) const;
    void addCard(const CardFacts &facts);
    void addLink(const LinkFacts &facts);
    void place();
    void placeLinks();
    bool usesSidePartsColumn() const;
    QRectF placeParts(const QPointF &origin); // returns their bounds
    void dragChip(const NodeItem &from, int guest, const QPointF &position);
    void dropChip(const NodeItem &from, int guest, const QPointF &position);
    const CardFacts *nodeAt(const QPointF &position) const; // null if no node card is there
    void cardDragged(const Core::NodeName &name);

    const Theme &m_theme;
    const qreal m_textScale;
    bool m_caching = true;
    QSizeF m_room{880, 520};
    NodeGauges m_gauges;
    QList<CardFacts> m_cards;
    QList<LinkFacts> m_links;
    QList<TopologyButton> m_buttons;
    TopologyLayout m_layout;
    QMap<Core::NodeName, QPointF> m_moved;
    QHash<Core::NodeName, NodeItem *> m_nodeItems;
    QHash<QString, LinkItem *> m_linkItems;
    QList<PartItem *> m_partItems;
    Subject m_selected;
    QGraphicsSimpleTextItem *m_dragLabel = nullptr;
};
} // namespace Gui

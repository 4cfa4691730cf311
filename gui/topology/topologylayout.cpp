// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/topologylayout.h"

#include "gui/topology/drawnlinks.h"
#include "gui/topology/linkrouting.h"

#include <algorithm>
#include <cmath>

namespace Gui
{
namespace
{
constexpr qreal sceneMargin = 12;
constexpr qreal toolbarHeight = 36; // the panel's buttons are in the top corners
constexpr qreal serverWidth = 320;
constexpr qreal lowestNode = 160; // fits one replication link, or two guests

qreal floorToGrid(qreal value)
{
    return std::floor(value / 4) * 4;
}

qreal ceilToGrid(qreal value)
{
    return std::ceil(value / 4) * 4;
}

struct RowOfCards {
    qreal top = 0;
    qreal height = 0;
    qreal cardWidth = 0;
    qreal gap = 0;
};

QList<Core::NodeName> namesOfKind(const QList<CardFacts> &cards, Core::MachineKind kind)
{
    QList<Core::NodeName> names;
    for (const CardFacts &card : cards) {
        if (card.kind == kind)
            names << card.name;
    }
    return names;
}

qreal tallestCard(const QList<CardFacts> &cards, Core::MachineKind kind)
{
    qreal height = 0;
    for (const CardFacts &card : cards) {
        if (card.kind == kind)
            height = std::max(height, cardHeight(card));
    }
    return ceilToGrid(height);
}

// The value changes in steps, so that the nodes stay in place when a banner reduces the height.
qreal nodeRowTopOffset(qreal roomHeight)
{
    if (roomHeight < 380)
        return 108;
    return roomHeight < 680 ? 132 : 172;
}

// The row gets the maximum height that fits.
RowOfCards nodeRow(const QSizeF &room, qsizetype nodes, bool hasServer)
{
    const qreal count = qreal(std::max<qsizetype>(2, nodes));
    const qreal width = room.width() - 2 * sceneMargin;
    constexpr qreal labelGap = 168; // fits the usual labels in both languages
    const qreal widest = std::max(168.0, (width - labelGap * (count - 1)) / count);
    RowOfCards row;
    row.cardWidth = floorToGrid(std::min(std::clamp(width * 0.32, 240.0, 420.0), widest));
    const qreal gap = std::clamp((width - row.cardWidth * count) / (count - 1), 112.0, 560.0);
    row.gap = 2 * floorToGrid(gap / 2);
    row.top = hasServer ? nodeRowTopOffset(room.height()) : toolbarHeight;
    row.height = floorToGrid(std::max(lowestNode, room.height() - row.top - sceneMargin));
    return row;
}

qreal heightForLinks(const QList<LinkFacts> &links, qsizetype replicationRows)
{
    return Grid::pipeTop + extraClusterLinksHeight(links) + Grid::linkStep * qreal(replicationRows)
        + Grid::fencingRise;
}

void placeRow(QMap<Core::NodeName, QRectF> &places, const QList<Core::NodeName> &names,
              const RowOfCards &row)
{
    const qreal step = row.cardWidth + row.gap;
    qreal x = floorToGrid(-(step * qreal(names.size()) - row.gap) / 2);
    for (const Core::NodeName &name : names) {
        places.insert(name, QRectF(x, row.top, row.cardWidth, row.height));
        x += step;
    }
}

// An offset may have been saved in a larger window.
void moveCardWithinBounds(QRectF &card, const QPointF &offset, const QSizeF &room)
{
    const qreal half = floorToGrid(room.width() / 2 - sceneMargin);
    const qreal left = std::min(card.left(), -half);
    const qreal right = std::max(card.left(), half - card.width());
    const qreal bottom = std::max(card.top(), floorToGrid(room.height() - 2 * Grid::headHeight));
    card.moveTo(std::clamp(card.left() + offset.x(), left, right),
                std::clamp(card.top() + offset.y(), 0.0, bottom));
}

QRectF boundsOf(const TopologyLayout &layout)
{
    QRectF all;
    for (const QRectF &card : layout.cards)
        all |= card;
    const qreal half = std::max(-all.left(), all.right()) + sceneMargin;
    return {-half, 0, 2 * half, all.bottom() + sceneMargin};
}
} // namespace

TopologyLayout topologyLayout(const QList<CardFacts> &cards, const QList<LinkFacts> &links,
                              const QSizeF &room, const QMap<Core::NodeName, QPointF> &moved)
{
    using enum Core::MachineKind;
    const QList<Core::NodeName> nodes = namesOfKind(cards, Node);
    const QList<Core::NodeName> servers = namesOfKind(cards, QuorumServer);
    RowOfCards row = nodeRow(room, nodes.size(), !servers.isEmpty());
    TopologyLayout layout;
    layout.drawn = drawnLinks(links, nodes,
                              qsizetype((row.height - heightForLinks(links, 0)) / Grid::linkStep));
    const auto resources
        = std::ranges::count(layout.drawn, Core::LinkKind::Replication, &LinkFacts::kind);
    // Spare height keeps the buttons in place while guests and notes come and go.
    const qreal usual = floorToGrid(std::max(288.0, room.height() * 0.45));
    row.height = std::min(
        row.height,
        std::max({usual, tallestCard(cards, Node), ceilToGrid(heightForLinks(links, resources))}));
    const qreal serverHeight
        = std::min(tallestCard(cards, QuorumServer), row.top - sceneMargin - 24);
    placeRow(layout.cards, servers, {sceneMargin, serverHeight, serverWidth, 48});
    placeRow(layout.cards, nodes, row);
    for (auto card = layout.cards.begin(); card != layout.cards.end(); ++card) {
        layout.origins.insert(card.key(), card->topLeft());
        moveCardWithinBounds(*card, moved.value(card.key()), room);
    }
    layout.links = routeTopologyLinks(layout.cards, layout.drawn);
    layout.bounds = boundsOf(layout);
    return layout;
}

bool allGuestsFit(const QList<CardFacts> &cards, const QSizeF &room)
{
    using enum Core::MachineKind;
    const RowOfCards row = nodeRow(room, namesOfKind(cards, Node).size(),
                                   !namesOfKind(cards, QuorumServer).isEmpty());
    return std::ranges::all_of(cards, [&row](const CardFacts &card) {
        return card.chips.isEmpty() || cardHeightForGuests(card, row.cardWidth) <= row.height;
    });
}
} // namespace Gui

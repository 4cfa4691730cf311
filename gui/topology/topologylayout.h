// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/cardfacts.h"
#include "gui/inspector/linkfacts.h"
#include "gui/topology/cardlayout.h"

#include <QLineF>
#include <QMap>
#include <QRectF>

namespace Gui
{
namespace Grid
{
constexpr qreal linkTop = 32; // the cluster link, below the top of the cards
constexpr qreal linkStep = 44; // fits a label and a button below it
constexpr qreal clusterLinkStep = 26; // between corosync links, which share one button
constexpr qreal pipeTop = linkTop + linkStep; // the first replication link, below one cluster link
constexpr qreal fencingRise = 36; // the fencing link, above the bottom of the cards
} // namespace Grid

struct LinkPlace {
    QLineF line; // from `a` to `b`; the label is at its centre
    qreal labelWidth = 0; // the maximum width
    friend bool operator==(const LinkPlace &, const LinkPlace &) = default;
};
struct TopologyLayout {
    QMap<Core::NodeName, QRectF> cards;
    QMap<Core::NodeName, QPointF> origins; // card positions before the user moved them
    QList<LinkFacts> drawn; // see drawnLinks()
    QMap<QString, LinkPlace> links; // by LinkFacts::key
    QRectF bounds; // with a margin; centred on x = 0
    friend bool operator==(const TopologyLayout &, const TopologyLayout &) = default;
};

// Fits the topology into `room` at 100 %: the quorum server on top, the nodes from left to right,
// on a grid of 4. The corners of the cards depend only on `room`, not on the cluster's state.
// `moved` has the offsets by which the user dragged cards; they cannot push a card out of `room`.
TopologyLayout topologyLayout(const QList<CardFacts> &cards, const QList<LinkFacts> &links,
                              const QSizeF &room, const QMap<Core::NodeName, QPointF> &moved = {});
// Whether that layout shows every guest by its name.
bool allGuestsFit(const QList<CardFacts> &cards, const QSizeF &room);
} // namespace Gui

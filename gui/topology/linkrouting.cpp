// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/topology/linkrouting.h"

#include <algorithm>

namespace Gui
{
namespace
{
// Places a link between the facing edges of two cards, `down` below their top edges.
LinkPlace routeBetweenNodes(const QRectF &a, const QRectF &b, qreal down)
{
    const bool aLeft = a.center().x() <= b.center().x();
    const QLineF line(aLeft ? a.right() : a.left(), a.top() + down, aLeft ? b.left() : b.right(),
                      b.top() + down);
    return {line, std::max(64.0, line.length() - 8)};
}

LinkPlace routeToQuorumServer(const QRectF &node, const QRectF &server)
{
    const qreal side = node.center().x() < server.center().x() ? -1 : 1;
    const QPointF to(server.center().x() + side * server.width() * 0.2, server.bottom());
    return {QLineF(QPointF(node.center().x(), node.top()), to), 180};
}
} // namespace

qreal extraClusterLinksHeight(const QList<LinkFacts> &links)
{
    const auto count = std::ranges::count(links, Core::LinkKind::ClusterNetwork, &LinkFacts::kind);
    return Grid::clusterLinkStep * qreal(std::max<qsizetype>(count - 1, 0));
}

QMap<QString, LinkPlace> routeTopologyLinks(const QMap<Core::NodeName, QRectF> &cards,
                                            const QList<LinkFacts> &links)
{
    QMap<QString, LinkPlace> places;
    int resources = 0;
    int clusterLinks = 0;
    const qreal pipeTop = Grid::pipeTop + extraClusterLinksHeight(links);
    for (const LinkFacts &link : links) {
        if (!cards.contains(link.a) || !cards.contains(link.b))
            continue;
        const QRectF a = cards.value(link.a);
        const QRectF b = cards.value(link.b);
        switch (link.kind) {
        case Core::LinkKind::ClusterNetwork:
            places.insert(
                link.key,
                routeBetweenNodes(a, b, Grid::linkTop + Grid::clusterLinkStep * clusterLinks++));
            break;
        case Core::LinkKind::Replication:
            places.insert(link.key,
                          routeBetweenNodes(a, b, pipeTop + Grid::linkStep * resources++));
            break;
        case Core::LinkKind::Ipmi:
            places.insert(link.key, routeBetweenNodes(a, b, a.height() - Grid::fencingRise));
            break;
        case Core::LinkKind::Iscsi:
        case Core::LinkKind::ThirdVote:
            places.insert(link.key, routeToQuorumServer(a, b));
            break;
        }
    }
    return places;
}
} // namespace Gui

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/topology/topologylayout.h"

namespace Gui
{
qreal extraClusterLinksHeight(const QList<LinkFacts> &links); // for those after the first
// Places the result of drawnLinks() between the cards.
QMap<QString, LinkPlace> routeTopologyLinks(const QMap<Core::NodeName, QRectF> &cards,
                                            const QList<LinkFacts> &links);
} // namespace Gui

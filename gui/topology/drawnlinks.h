// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/linkfacts.h"

namespace Gui
{
// The links as the topology draws them. All paths to the BMCs of two nodes become one fencing
// link. Beyond `replicationRows` resources, the healthiest ones share the last row.
QList<LinkFacts> drawnLinks(const QList<LinkFacts> &links, const QList<Core::NodeName> &nodes,
                            qsizetype replicationRows);
} // namespace Gui

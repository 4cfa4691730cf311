// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/linkfacts.h"

namespace Gui
{
// allLinks() with the marks of their problems, with one link for each corosync link, and with one
// for each direction of ZFS replication.
QList<LinkFacts> topologyLinks(const ClusterView &view);
} // namespace Gui

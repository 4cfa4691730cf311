// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

namespace Core
{
// Derives the links between the machines from the facts.
QList<Link> linksOf(const ClusterSnapshot &snapshot);
// The machine's own addresses on the cluster network; with corosync, on its first link.
QStringList clusterAddresses(const Machine &machine);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/inspectorfacts.h"

namespace Gui
{
// One row for each cluster network link that the machine reports: how often it was lost, and its
// latency. Empty if the cluster keeps no such statistics.
QList<Fact> linkStatsFacts(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot);
} // namespace Gui

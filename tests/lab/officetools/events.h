// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "officetools/tools.h"

namespace Lab::Office
{
// Like Simulation::apply(), for the Office cluster.
std::optional<std::string> applyEvent(Cluster &cluster, Words words);
// The events that only this cluster has, with their operands.
Words eventUsages();
} // namespace Lab::Office

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/simulation.h"
#include "office/cluster.h"
#include "site.h"

#include <string>

namespace Lab
{

// Returns the true state of the simulation, as text or as a JSON document. docs/lab.md lists the
// keys.
std::string statusReport(Simulation &simulation, const Office::Cluster *office, const Site &site,
                         bool json);

} // namespace Lab

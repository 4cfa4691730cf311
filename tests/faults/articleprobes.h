// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/labprobes.h"

namespace Faults
{
// What the frequent probes print on a running node of the Article cluster.
ProbeOutputs articleOutputs(Lab::Simulation &simulation, int node);
// Adds the reports of LVM. The lab's own commands would take virtual time.
void addVolumes(ProbeOutputs &outputs, const Lab::World &world, int node);
// Polls both.
LabProbes articleProbes(Lab::Simulation &simulation);
} // namespace Faults

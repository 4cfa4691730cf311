// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "mechanisms/simulation.h"
#include "render/text.h"

namespace Faults
{
// Starts a plan's command on a node. Virtual time has no shell, so the few scripts of the plans are
// recognised and simulated. An unknown command is fatal.
Lab::Answer startCommand(Lab::Simulation &simulation, int node, const Core::Command &command);
} // namespace Faults

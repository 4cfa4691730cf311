// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupsteps.h"
#include "core/setup/stage.h"

namespace Core::Pve3
{
// Passes once the fence domain of the node has both nodes.
StateTest seesDomain(const NodeName &node);

// The Fencing stage: configures the BMCs and cluster.conf, then fences each node once.
Stage ipmiStage();
// For the stages that must not start before it.
std::optional<StageReport> waitingForFencing(const SetupState &state);
} // namespace Core::Pve3

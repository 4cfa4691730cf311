// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/pve3/confchange.h"
#include "core/setup/setupsteps.h"
#include "core/setup/stage.h"

namespace Core::Pve3
{
// Adds a fence device for each node. Without a quorum disk, it also lets one node continue alone.
ConfEdit fenceDevicesEdit(const SetupSpec &spec, const BmcPasswords &passwords);

// Passes once the fence domain of the node has both nodes.
StateTest seesDomain(const NodeName &node);

// The Fencing stage: configures the BMCs and cluster.conf, then fences each node once.
Stage ipmiStage();
// For the stages that must not start before it.
std::optional<StageReport> waitingForFencing(const SetupState &state);
} // namespace Core::Pve3

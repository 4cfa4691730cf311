// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Creates the cluster with pvecm and joins the other node, or adds the second link to a running
// cluster. There is no undo, because a node leaves a cluster only by a reinstallation.
Stage pveClusterStage();
// Blocks unless pvecm would accept the node, and it has nothing to lose by joining.
void checkJoiningNode(const SetupState &state, const NodeName &node, StageReport &report);
} // namespace Core

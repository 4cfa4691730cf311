// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core::Pve3
{
bool hasSecondMethods(const SetupState &state); // for both nodes, even if added by hand

// The Second fencing level stage: tests the PDU outlet of each node, then adds it to cluster.conf.
Stage outletStage();
} // namespace Core::Pve3

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Checks the names and clocks of both nodes, and installs corosync and Pacemaker.
Stage serversStage();
// Checks the requirements of every platform: two different servers whose clocks agree.
void checkServerPair(const SetupState &state, StageReport &report);
} // namespace Core

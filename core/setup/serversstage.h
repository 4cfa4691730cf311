// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Checks the names and clocks of both nodes, and installs corosync and Pacemaker.
Stage serversStage();
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Creates the corosync and Pacemaker cluster, or adds the second link to a running one.
Stage clusterStage();
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// A measured failover of the guest. Its result is recorded on the cluster.
Stage pveDrillStage();
} // namespace Core

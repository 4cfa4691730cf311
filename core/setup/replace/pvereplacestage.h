// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Gives a reinstalled Proxmox VE node its pools, and rejoins it in maintenance. The job Restore
// redundancy then copies the data and admits guests.
Stage pveReplaceNodeStage();
} // namespace Core

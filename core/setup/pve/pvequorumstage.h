// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// The shared quorum server stage, with the checks that only Proxmox VE needs.
Stage pveQuorumStage();
} // namespace Core

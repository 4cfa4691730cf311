// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Proxmox VE fences by watchdog. This stage only checks it.
Stage watchdogStage();
} // namespace Core

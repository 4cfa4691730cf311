// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core::Pve3
{
// The Replicated storage stage: r1 and r2 as dual-primary, each with a shared volume group.
Stage drbdStage();
} // namespace Core::Pve3

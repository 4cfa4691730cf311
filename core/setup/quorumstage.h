// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Adds a QDevice to a running pair, without a restart or a loss of quorum.
Stage quorumStage();
} // namespace Core

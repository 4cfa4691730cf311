// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lintsheet.h"

namespace Core
{
// Checks the quorum disk and its timing.
void checkConfQuorumDisk(LintSheet &sheet);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lintsheet.h"

namespace Core
{
// Checks the text itself: its size, encoding and comments, and characters that no attribute may
// contain.
void checkConfFile(LintSheet &sheet);
} // namespace Core

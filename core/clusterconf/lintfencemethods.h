// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lintsheet.h"

namespace Core
{
// Checks how fenced interprets methods and devices, and when it acts.
void checkFenceMethods(LintSheet &sheet);
void checkFenceDaemon(LintSheet &sheet);
} // namespace Core

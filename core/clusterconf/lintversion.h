// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lintsheet.h"

namespace Core
{
// Checks the version and the cluster name, and compares the text with the running one.
void checkConfVersion(LintSheet &sheet);
void checkEffectsOnRunningCluster(LintSheet &sheet);
} // namespace Core

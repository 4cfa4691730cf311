// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lintsheet.h"

namespace Core
{
// Checks the nodes and the network between them.
void checkConfNodes(LintSheet &sheet);
void checkConfNetwork(LintSheet &sheet);
} // namespace Core

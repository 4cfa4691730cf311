// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lintsheet.h"

namespace Core
{
// Checks rgmanager's services and failover domains.
void checkServices(LintSheet &sheet);
} // namespace Core

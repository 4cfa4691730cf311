// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/proxmoxve.h"

namespace Core
{
// Whether the HA manager ignores this rule of `status`, because it cannot be met or conflicts with
// another one (PVE::HA::Rules::check_feasibility). All rules of a conflict are dropped whole.
bool isDroppedByManager(const PveHaRule &rule, const PveHaStatus &status);
} // namespace Core

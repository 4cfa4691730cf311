// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/verbtable.h"

// Proxmox VE 4 to 9: guests under HA and nodes obey the HA manager, other guests `qm` and `pct`.
namespace Core
{
PlanOfVerb planOnPve(VerbKind kind); // null: it has no such action
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/stack.h"

namespace Core
{
// As the HA manager has it now; none: it does not tell.
std::optional<PveHaNode> haNodeOf(const NodeName &node, const ClusterSnapshot &snapshot);

// Why the HA manager does not run the guest on that node; null: no rule is against it.
const PveHaRule *ruleAgainst(const ServiceName &service, const NodeName &to,
                             const PveHaStatus &status);

// Proxmox VE 4 to 9: corosync counts, and a node without quorum resets itself. So the time that its
// watchdog needs is the proof that it is off, and no BMC is asked.
const Stack &pveStack();
} // namespace Core

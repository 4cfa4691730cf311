// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/guest/migratedraft.h"

namespace Core
{
// Whether the guest has local disks that move with it. Since Proxmox VE 5, qm can copy them on
// request while the guest runs.
bool copiesDisks(int vmid, const NodeName &source, const ClusterSnapshot &snapshot);

// Adds a check result to the plan for each obstacle to the migration.
void addMigrationChecks(ActionPlan &plan, const Move &move, const GuestView &guest,
                        const ClusterSnapshot &snapshot);
} // namespace Core

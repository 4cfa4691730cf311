// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/guest/migratedraft.h"

namespace Core
{
// Disks of it are on the source alone, and go with it: since Proxmox VE 5 qm copies them while the
// guest runs, when it is told to.
bool copiesDisks(int vmid, const NodeName &source, const ClusterSnapshot &snapshot);

// What stands in the way, into the plan.
void checkMove(ActionPlan &plan, const Move &move, const GuestView &guest,
               const ClusterSnapshot &snapshot);
} // namespace Core

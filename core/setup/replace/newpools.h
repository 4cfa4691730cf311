// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/replace/newnode.h"

// The ZFS pools and datasets that a reinstalled Proxmox VE node needs before it joins. Pure; any
// thread.
namespace Core
{
bool lacksDatasets(const NewNode &node);
// Whether a pool survived on the node's disks, so that its volumes are still unknown.
bool hasPoolToImport(const NewNode &node);
// Blocks unless the survivor's pools are usable, and each missing one can be imported or created.
void checkNewPools(const NewNode &node, StageReport &report);
void planNewPools(const NewNode &node, ActionPlan &plan);
} // namespace Core

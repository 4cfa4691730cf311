// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/copydecision.h"

// Ends the notices that a split brain leaves, without writing to any volume. Pure.
namespace Core
{
// Gives up an owner's saved copy, and restarts the guest if a repair stopped it. The files stay.
ActionPlan planDrop(const CopyRequest &request, const ClusterSnapshot &snapshot);
// Acknowledges, for every console, that DRBD discarded writes or that kept data changed.
ActionPlan planAcknowledgeLoss(const ResourceName &resource, const ClusterSnapshot &snapshot);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/strandedguest.h"
#include "core/plan/plan.h"

namespace Core
{
// Moves the guest's configuration to the node that has its disks, and starts it there. Both nodes
// are in the cluster. A migration cannot do that, because it sends the disks of the other node.
ActionPlan planMoveToDisks(const Verb &verb, const StrandedGuest &stranded,
                           const ClusterSnapshot &snapshot);
// The same within a restoration of `holder`, if the guest has not run elsewhere. It loses nothing.
Step returnToDisksStep(const GuestView &guest, const NodeName &holder);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/guestplan.h"

// Which guests stop, or start elsewhere, when a node's rgmanager stops or starts (rule 11).
namespace Core
{
// Whether cluster.conf defines no services. clustat then does not report rgmanager (clustat.c).
bool hasNoConfiguredServices(const ClusterSnapshot &snapshot);
// Whether cluster.conf defines services but rgmanager is not seen running on the node.
bool lacksRgmanager(const NodeName &node, const ClusterSnapshot &snapshot);

// Warns of HA guests that stop with rgmanager and restart on `survivor`, or nowhere. Returns true
// if it warned.
bool reportHaGuestStops(ActionPlan &plan, const NodeName &node, const NodeName &survivor,
                        const ClusterSnapshot &snapshot);
// Adds the outage of a clean shutdown and restart to the plan.
void reportRestartOutage(ActionPlan &plan, const ClusterSnapshot &snapshot);
// Adds a note for stopped HA guests that a starting rgmanager will start, and a warning for guests
// whose process it will end because another node owns the service.
void reportHaGuestStarts(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
// rgmanager loses the list of disabled services when it stops on the last node, and starts them at
// its next start.
void warnOfLostDisabledState(ActionPlan &plan, const ClusterSnapshot &snapshot);
// rgmanager starts the guests that a new cluster.conf puts under HA.
void addNewHaGuestStartChecks(ActionPlan &plan, const QByteArray &newFile,
                              const ClusterSnapshot &snapshot);
} // namespace Core

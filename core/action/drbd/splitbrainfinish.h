// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/splitbrainrepair.h"

namespace Core
{
// What happens once both copies are one again: raised, returns and started.
void addHomecoming(SplitBrainRepair &repair, const SplitBrainPast &left);
void tellHomecoming(ActionPlan &plan, const SplitBrainRepair &repair, const SplitBrainPast &left);
bool goesOnWithItsOwn(const SplitBrainRepair &repair, int guest); // each volume of it is returned
ActionPlan planRest(const SplitBrainWish &wish, const ClusterSnapshot &snapshot,
                    const SplitBrainPast &left);
QList<int> ownersOf(const QString &volume, const ResourceUse &use); // whose disk "GROUP/VOLUME" is

// LVM reads no Secondary: where both are, nobody can tell what lies on the resource.
bool nobodyCanRead(const SplitBrainRepair &repair);
// One becomes Primary, and only that: what the repair costs can be told when it is planned again.
ActionPlan planReading(ActionPlan plan, const SplitBrainRepair &repair);
void tellReading(ActionPlan &plan, const ResourceName &resource);

// Of what earlier repairs left behind, what is still so.
SplitBrainPast stillLeft(const SplitBrainPast &past, const ClusterSnapshot &snapshot,
                         const ResourceName &resource);
} // namespace Core

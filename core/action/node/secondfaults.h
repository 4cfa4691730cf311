// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Makes the steps of a drill report, as soon as they see it, each fault of a guest or of the data
// that the drill has not caused. The steps continue, because they restore the redundancy.
void reportSecondFaults(ActionPlan &drill);

// Fails if the HA manager has given up starting a guest that was predicted to fail over.
Expected<void> checkNoStartHasFailed(const Prediction &prediction, const NodeName &survivor,
                                     const ClusterSnapshot &now);
// False after a failed start, although Pacemaker lists the resource there until it has stopped it.
bool hasStartedOn(const NodeName &node, int guest, const ClusterSnapshot &now);
} // namespace Core

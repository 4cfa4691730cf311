// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

namespace Lab
{
class VirtualStage;
}

namespace Predicting
{
// The snapshot that the console would have of the lab now, in virtual time: the lab's command
// output and files, parsed by the providers. Querying a BMC advances the virtual time.
Core::ClusterSnapshot snapshotOfLab(Lab::VirtualStage &stage);
// Returns the snapshot that follows `previous`. An unreachable node keeps its last facts. The BMCs
// respond immediately, so that polling does not change the course of a scenario.
Core::ClusterSnapshot pollLabSnapshot(Lab::VirtualStage &stage, Core::ClusterSnapshot previous,
                                      const QDateTime &now);
} // namespace Predicting

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Rebuilds the DRBD volumes of a failed disk on a new one, while the guests keep running.
Stage replaceDiskStage();
// Names the volumes that still lack a disk, unless all of the node's do. A job continues only if
// its last plan has changed the stage's summary.
std::optional<Message> remainingVolumesText(const SetupState &state);
// The resources whose copy would lose writes, if others can be repaired before the user decides on
// that loss. Adds a warning for each to `plan`.
QStringList postponeLosses(const SetupState &state, const ClusterSnapshot &snapshot,
                           ActionPlan &plan);
// Its steps up to the start of the copy. Also sets the confirmation of `plan`.
std::vector<Step> newVolumeSteps(const SetupState &state, const QStringList &postponed,
                                 ActionPlan &plan);
} // namespace Core

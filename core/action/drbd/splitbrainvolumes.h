// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/splitbrainrepair.h"

namespace Core
{
// Of guests: an HA guest through its manager, another one by qm, on the node `on`.
Step stopGuestStep(const SplitGuest &guest, const NodeName &on, const HaTool &tool);
Step startGuestStep(const StoppedGuest &guest, const HaTool &tool);
// Of volumes: both lists are the same but for what is saved or given up; all closed.
Step compareVolumesStep(const SplitBrainRepair &repair);
Step deactivateStep(const NodeName &on, const QString &group);
Step scanStep(const NodeName &on);
Step sameGroupsStep(const SplitBrainRepair &repair);

Command repairCommand(const char *program, const QStringList &arguments);
} // namespace Core

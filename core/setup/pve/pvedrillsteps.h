// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/pve/replicationsteps.h"

namespace Core
{
// Resets the guest's node, once, and measures the time until the guest runs on the other. Then
// waits for the node and the replication to return, and records "SECONDS TIME" as the guest's
// "drill" record. `bootId` is that of the node before the reset.
std::vector<Step> pveDrillSteps(const SetupSpec &spec, const ReplicatedGuest &replicated,
                                const QString &bootId);
} // namespace Core

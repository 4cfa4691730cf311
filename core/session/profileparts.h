// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"
#include "core/model/facts/machine.h"

namespace Core
{
// Parses the comma-separated power supplies and switches in a machine's profile.
PartConnections partsOf(const ProfileMachine &machine);
// Ignores machines that are not in the profile, and leaves unlisted machines unchanged.
void setParts(ClusterProfile &profile, const QMap<NodeName, PartConnections> &partsByMachine);
} // namespace Core

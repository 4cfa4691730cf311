// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/configuration/startupcopies.h"
#include "core/stack/corosync/updatestack.h"

namespace Core
{
ClusterDaemons corosyncDaemons();

// Restarts the daemons of one node that have a pending change. Only corosync needs a drain.
ActionPlan planCorosyncRestart(const UpdateStack &stack, const Verb &verb,
                               const ClusterSnapshot &snapshot);
} // namespace Core

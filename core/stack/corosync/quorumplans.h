// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Forces quorum on the last node of a corosync cluster, and undoes that. Both change only the
// running state, never corosync.conf.
namespace Core
{
ActionPlan planForceQuorum(const Verb &verb, const ClusterSnapshot &snapshot);
ActionPlan planRestoreVotes(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core

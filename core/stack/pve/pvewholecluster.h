// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// HA guests can only be stopped by changing their requested state. That state is restored as soon
// as the HA daemons are down. The services stay frozen, so each guest later starts on its own node
// and never from an older replica.
ActionPlan planPveWholeCluster(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core

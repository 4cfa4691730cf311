// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// rgmanager starts at boot and has no constraints outside cluster.conf, so the node is not held.
ActionPlan planPve3Restoration(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Plans the verbs of a rolling update. HA guests leave a node through its maintenance mode, and the
// other guests are migrated.
ActionPlan planPveUpdate(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction.h"
#include "core/plan/plan.h"

namespace Core
{
// A node of a healthy cluster loses on purpose its power, by its BMC, or its network, by its own
// hand; the other one takes over as it always does, and the node comes back. Blocked unless the
// failure model says that just this is survived, and everything that it rests on is known. Pure.
ActionPlan planDrill(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core

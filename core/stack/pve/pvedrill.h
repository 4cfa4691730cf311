// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Plans a drill in which one node loses its power or its network.
ActionPlan planPveNodeDrill(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core

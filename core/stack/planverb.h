// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// The plan of a wish as the cluster's kind carries it out. Pure.
ActionPlan planVerb(const Verb &verb, const ClusterSnapshot &snapshot);
// Whether that kind of cluster has such an action at all; where not, none is offered.
bool hasVerb(VerbKind kind, const ClusterSnapshot &snapshot);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/drbdpolicy.h"
#include "core/model/health/problem.h"

namespace Core
{
// Checks C20 (dual-primary without fencing), C21 (dual-primary without protocol C), C22 (split
// brain of two Primaries resolved by discarding), C23 (boot waits forever), C24 (one resource holds
// guests of both nodes) and "drbd.differs" (the nodes' configurations differ). Covers reachable
// machines; no duplicates, worst first.
Problems drbdConfigProblems(const ClusterSnapshot &snapshot);
} // namespace Core

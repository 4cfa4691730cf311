// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"

namespace Core
{
// A verdict reflects the worst problem that affects it; among equals, the first in the list.
Verdict worstProblemVerdict(const Problems &problems, VerdictKind kind, const Verdict &good);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/finding.h"
#include "core/model/health/problem.h"

// Every blocker and every problem passes through here. In the programs, these functions do nothing.
// The test programs link their own, to prove that each one is raised; see tests/raised. Any thread.
namespace Core
{
// Returns whether to add the finding to its plan or report.
[[nodiscard]] bool raiseFinding(const Finding &finding);
Problems raiseProblems(Problems problems); // returns its argument
} // namespace Core

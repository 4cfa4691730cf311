// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

namespace Core
{
// In Machine::providers if the machine has no Perl, so that a shell loop runs its probes.
inline constexpr QStringView shellReaderId = u"shell-reader";

// A warning for each reachable node without Perl. A quorum server has too few probes to be slowed.
Problems readerProblems(const ClusterSnapshot &snapshot);
} // namespace Core

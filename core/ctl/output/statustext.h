// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/snapshotstore.h"
#include "core/ctl/output/verbosity.h"
#include "core/model/health/health.h"
#include "core/model/health/problem.h"

namespace Ctl
{
// The verdicts, the machines, the guests and the open problems. Verbose adds the other problems,
// the failure scenarios, the design risks and the check results.
QString statusText(const Core::ClusterSnapshot &snapshot, const Core::Health &health,
                   Verbosity verbosity);
QString powerText(Core::PowerState state); // "power on"
} // namespace Ctl

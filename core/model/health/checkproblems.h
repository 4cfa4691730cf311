// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

namespace Core
{
// The problems of the configuration, the fencing, the links and the hosts.
Problems checkProblems(const ClusterSnapshot &snapshot);

} // namespace Core

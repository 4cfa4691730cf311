// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

namespace Core
{
// Says, for each promotable clone of a database, that its own replication is not checked.
Problems databaseAdvice(const ClusterSnapshot &snapshot);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"

namespace Core
{
// The verdicts and the problems in the form of the `findings` key of `binomectl status`, worst
// first.
QList<Finding> statusFindingsOf(const Health &health, const ClusterSnapshot &snapshot);
QList<Finding> statusFindingsOf(const ClusterSnapshot &snapshot);
} // namespace Core

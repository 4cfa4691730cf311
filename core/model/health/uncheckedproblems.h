// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"

// What the cluster relies on, and Binôme does not check. Pure.
namespace Core
{
// One problem for each upstream setting whose effect is not predicted, and for each storage or
// database that provides its own redundancy. Those that a failover depends on keep Failover unknown
// until they are accepted; the others are advice.
Problems uncheckedProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot);
} // namespace Core

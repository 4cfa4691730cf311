// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// A drill must end with two copies. A start must go on to the guests with the copy that it has.
enum class OnLostDisk : quint8 { Warn, Fail };

// After a node rejoins: waits until every shared resource is connected, and in sync or resyncing. A
// resync is followed for only two minutes, so that a long one does not lock out other actions.
// Fails as soon as a side is StandAlone, and does not wait for a node that has lost its disk.
Step awaitReplicationStep(const NodeName &rejoined, const NodeName &survivor,
                          OnLostDisk onLostDisk = OnLostDisk::Warn);
} // namespace Core

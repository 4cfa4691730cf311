// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/membership.h"

namespace Core
{
// Whether the node is a member that may run no resource. Maintenance mode takes precedence.
bool isInStandby(const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

// The moves that the HA manager decides by itself while both nodes are online.
namespace Lab::Office
{
// Whether a rule, or the end of a maintenance, calls the guest to the other node.
bool failsBack(const SharedFiles &files, int guest);
// One round of the load balancer, in its static mode.
void balanceLoad(Host master);
} // namespace Lab::Office

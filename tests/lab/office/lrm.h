// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

namespace Lab::Office
{
// pve-ha-lrm of pve-ha-manager 5.2.
void tickLrm(Host host);
void requestLrmStop(Host host); // applies the shutdown policy if the node is shutting down
} // namespace Lab::Office

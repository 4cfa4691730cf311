// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

namespace Lab::Office
{
// pve-ha-crm of pve-ha-manager 5.2, with default resource options and without rules.
void tickCrm(Host host);
} // namespace Lab::Office

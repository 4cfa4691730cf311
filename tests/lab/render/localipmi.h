// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands.h"

namespace Lab
{
// ipmitool without -H: the node's own BMC, through the driver.
Answer localIpmi(const Call &call);
} // namespace Lab

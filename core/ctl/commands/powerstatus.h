// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/console.h"

namespace Ctl
{
int printPowerStatus(const QString &cluster, const Core::NodeName &node,
                     bool json); // "power ... status"
} // namespace Ctl

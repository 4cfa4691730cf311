// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// corosync 2 and 3 and its quorum server, and the HA manager whose votes they count.
QList<Provider> withCorosync(Provider manager);
} // namespace Core

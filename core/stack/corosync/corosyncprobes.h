// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// The providers for corosync 2 and 3 and the quorum server, plus the given HA manager.
QList<Provider> withCorosync(Provider manager);
} // namespace Core

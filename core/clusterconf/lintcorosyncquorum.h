// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/corosyncsheet.h"

namespace Core
{
// The rules for votequorum and the quorum device.
void checkCorosyncQuorum(CorosyncSheet &sheet);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/guest/migratedraft.h"

namespace Core
{
// A read-only step that uses Proxmox VE's precondition check to determine whether the guest can
// migrate now, and fails with Refused and its reasons if not. Reports what will be copied or moved
// along. Releases without this check (before 6.0, or before 9.0 for containers) are reported too,
// and the migration proceeds.
Step preflightStep(const Move &move, bool container);
} // namespace Core

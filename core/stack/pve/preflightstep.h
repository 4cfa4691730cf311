// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/guest/migratedraft.h"

namespace Core
{
// Asks Proxmox VE itself whether the guest may go there now; nothing is changed by it. Refused with
// its reasons. What is copied or goes along is told, and so is a release that has no answer, before
// 6.0 or of a container before 9.0: the move then goes on, and shows it.
Step preflightStep(const Move &move, bool container);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/guestneed.h"
#include "core/model/facts/vm.h"

namespace Core
{
// The output of resources/node/guest-needs.pl.
Expected<GuestNeeds> parseGuestNeeds(QByteArrayView text);
// The lines "node" and "vm" of the same output, which the script of release 1.0 does not print.
Expected<Hypervisor> parseHypervisor(QByteArrayView text);
// The lines "storage ID" and "memory GUEST MIB" of resources/node/guest-states.sh.
Expected<PveUsage> parsePveUsage(QByteArrayView text);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

namespace Lab::Office
{
// Moves the guest to the peer: a running VM live, and a running container with a restart.
void migrateGuest(Host host, int guest, const Done &done);
} // namespace Lab::Office

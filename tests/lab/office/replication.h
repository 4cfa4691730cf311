// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

namespace Lab::Office
{
std::string snapshotName(int guest, std::time_t time);
// Runs the guest's job once, as PVE::Replication does. The caller holds the migration lock.
void replicate(Host host, int guest, const Done &done);
} // namespace Lab::Office

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/world.h"
#include "office/state.h"

namespace Lab::Office
{
class Cluster;

inline constexpr auto oldKernel = "6.17.2-1-pve";
inline constexpr auto newKernel = "6.17.4-2-pve";

// The lab's machines, without any part of Proxmox VE 3.
World officeWorld(const std::string &network);
// The twelve guests, with their HA resources and replication jobs.
SharedFiles officeLayout();
// Sets the state of a cluster that has run its guests, replications and backups for days.
void beginHealthy(Cluster &cluster);
} // namespace Lab::Office

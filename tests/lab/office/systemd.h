// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/machines.h"
#include "office/host.h"

namespace Lab::Office
{
inline constexpr std::array unitNames{"pve-cluster",      "watchdog-mux", "corosync",
                                      "corosync-qdevice", "pve-ha-crm",   "pve-ha-lrm",
                                      "pvescheduler"};

void startUnit(Host host, const std::string &unit);
void stopUnit(Host host, const std::string &unit); // an HA daemon exits later
void bootSystem(Host host);
void joinCluster(Host host); // `pvecm add` on a reinstalled node, which leaves out the QDevice
void shutDownSystem(Host host, Halt halt, const std::function<void()> &then);
} // namespace Lab::Office

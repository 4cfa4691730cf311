// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "world.h"

namespace Lab
{

// The tasks of Proxmox VE on a node: each has its log below /var/log/pve/tasks, in the folder of
// its date's last digit, written line by line; `active` names those that run and the newest others,
// and `index` all that have ended. Nothing is written where the root is full. Source:
// RPCEnvironment.pm (fork_worker, active_workers), Tools.pm and INotify.pm of PVE 3.

// Begins one and returns its name, a UPID.
std::string beginTask(World &world, int node, Time now, const std::string &type, int vmid);
void taskSays(World &world, int node, const std::string &task, const std::string &line);
// With "OK", or with the reason why it failed.
void endTask(World &world, int node, Time now, const std::string &task, const std::string &status);
// Only the system log's line for the end of a shutdown by HA or by the init script.
void logShutdownTask(World &world, int node, Time now, int vmid);
// Below the node's root.
std::string taskFile(const std::string &task);

} // namespace Lab

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "world.h"

namespace Lab
{

// The Proxmox VE tasks of a node. Each has a log below /var/log/pve/tasks, in the folder named
// after the last digit of its start time, written line by line. `active` lists the running and most
// recent tasks, and `index` all finished ones. Nothing is written if the root file system is full.
// Source: RPCEnvironment.pm (fork_worker, active_workers), Tools.pm and INotify.pm of PVE 3.

// Starts a task and returns its UPID.
std::string beginTask(World &world, int node, Time now, const std::string &type, int vmid);
void appendTaskLog(World &world, int node, const std::string &task, const std::string &line);
// `status` is "OK" or the error message.
void endTask(World &world, int node, Time now, const std::string &task, const std::string &status);
// Writes only the syslog line for the end of a shutdown by HA or by the init script.
void logShutdownTask(World &world, int node, Time now, int vmid);
// The path of the task's log, relative to the node's root.
std::string taskFile(const std::string &task);

} // namespace Lab

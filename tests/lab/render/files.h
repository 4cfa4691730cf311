// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/world.h"

#include <map>
#include <string>

namespace Lab
{

// The current files below a machine's root, as a map from path to content. A folder exists only
// while it is not empty. A machine that is off has only the files on its disk.
using Files = std::map<std::string, std::string>;

// Values that depend only on time (uptime, byte counters) are rounded to whole seconds.
Files filesOf(const World &world, const std::string &machine, Time now);
// The uptime, the boot ID and the network interfaces of a node that is up.
void addKernelFiles(Files &files, const World &world, const Node &self, Time now);

// Single files of a node that is up, which are much cheaper than all of them.
std::string vmlistFile(const World &world);
std::string storageFile(const World &world);
std::string clusterConfFile(const World &world, const Node &self); // the one in /etc/pve
std::string meminfoFile(const World &world, const Node &self);
std::string uptimeFile(Time since, Time now);

} // namespace Lab

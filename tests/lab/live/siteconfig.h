// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "site.h"

#include <map>
#include <string>

namespace Lab
{

// Texts of the configuration files that the real servers read.
std::string sshdConfig(const Site &site, const MachineSite &machine);
std::string ipmiConfig(const BmcSite &bmc, const Bmc &access);
std::string ipmiCommands(int node);
std::string chassisScript(const std::string &folder, int node);
// The profile of a bare cluster also contains its setup settings.
std::string profileJson(const Site &site, bool bare);

} // namespace Lab

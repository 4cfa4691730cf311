// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "shell.h"

#include <string>
#include <vector>

namespace Lab
{

// fence_ipmilan, with its arguments on standard input. Returns 0 on success, 1 on failure, and 2
// for status "off". The password is passed in ipmitool's environment, never as an argument.
int fenceAgent(const Place &place);
// Runs the real ipmitool, with its address routed over this machine's simulated links.
int routedIpmitool(const Place &place, std::vector<std::string> words);

} // namespace Lab

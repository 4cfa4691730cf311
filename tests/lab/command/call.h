// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "shell.h"

#include <string>
#include <vector>

namespace Lab
{

// Runs a command of the simulated machine to completion and returns its exit status.
int call(const Place &place, const std::string &program, const std::vector<std::string> &words);

} // namespace Lab

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "shell.h"

#include <string>
#include <vector>

namespace Lab
{
// Runs the real program, unless an argument names a file of the workstation outside the machine's
// root. A refusal is appended to "refused" in the lab's folder. Returns only on failure.
int guardedTool(const Place &place, const std::string &program, std::vector<std::string> words);
} // namespace Lab

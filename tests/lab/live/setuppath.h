// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <set>
#include <string>

namespace Lab
{
// Fills `root`/usr/bin, which is the whole PATH of setup's commands, with the simulated commands
// and the text tools. The programs in `missing` are not installed yet, and are left out.
bool linkSetupPath(const std::string &root, bool onNode, const std::string &commandProgram,
                   const std::set<std::string> &missing);
// Creates `root`/dev/sdb as an empty sparse file, which setup samples before it partitions the
// disk.
bool makeDataDisk(const std::string &root);
// Links the only programs of the workstation that a machine of the Office cluster has.
bool linkShellTools(const std::string &folder);
} // namespace Lab

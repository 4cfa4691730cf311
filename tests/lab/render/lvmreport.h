// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands.h"

#include <map>
#include <string>
#include <vector>

namespace Lab
{

// Code shared by the commands of LVM 2.02.95.
using LvmRow = std::map<std::string, std::string>;
using LvmRows = std::vector<LvmRow>;

// Formats the rows as a report: columns from -o, separated or aligned, with optional headings. An
// unknown field exits with 3.
Answer lvmReport(const Call &call, const std::string &normal, const LvmRows &rows);
// LVM has to open the device, which DRBD allows only on a Primary.
bool lvmReadable(const Resource &resource, int node);
// The warnings on standard error about unreadable and duplicate devices.
std::string lvmWarnings(const Call &call);
// Delays the answer until the command has read its devices, which it holds open meanwhile.
Answer delayWhileReading(const Call &call, Answer answer);
std::string physicalVolumeId(const Resource &resource);

} // namespace Lab

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"
#include "core/ctl/commandline.h"
#include "core/setup/jobcourse.h"

namespace Ctl
{
// Runs the plans of the job, each with its own confirmation, and returns the exit code. With
// --plan or --json, only the next one. `newDisk` is NODE:DEVICE.
int followJob(Core::JobCourse course, const Core::ClusterProfile &profile, const CommandLine &line,
              const std::optional<QString> &newDisk, const char *commandName);
} // namespace Ctl

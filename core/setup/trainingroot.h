// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "core/setup/setupspec.h"

// The machines of the training cluster are folders on the workstation, and their commands are
// ordinary processes there. Setup must therefore not reach any other file or program. Pure.
namespace Core
{
// The command, with every absolute path moved below `root` and with `root`/usr/bin as its whole
// PATH. The training cluster puts only simulated tools and text filters there. An empty root leaves
// the command as it is.
Command confinedCommand(const QString &root, Command command);
// Removes the root from the paths in the output, so that it matches that of a real machine.
CommandOutput withoutRoot(const QString &root, CommandOutput output);
// Makes the steps send only confined commands. Their previews do not change.
void confineSteps(std::vector<Step> &steps, const SetupSpec &spec);
} // namespace Core

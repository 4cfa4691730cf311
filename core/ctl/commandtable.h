// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

namespace Ctl
{
QList<CommandGroup> commandGroups();
QList<Subcommand> subcommands(); // in the order of the help
QStringList aliasNames(); // the first words of aliases that are not the name of a command
// Removes and returns the first argument that is not a global option or its value; may be empty.
QString takeCommandName(QStringList &arguments);

// Runs binomectl with these arguments, and returns its exit code. Main thread.
int runProgram(QStringList arguments);
} // namespace Ctl

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commandline.h"

// The commands whose operands specify a single action.
namespace Ctl
{
inline constexpr Option acknowledgeFenceOption{
    "--acknowledge", "", QT_TRANSLATE_NOOP("Core", "Confirm to the cluster that NODE is down.")};
inline constexpr Option emptyOption{
    "--empty", "NODE", QT_TRANSLATE_NOOP("Core", "Migrate all guests that run on NODE."),
    OptionKind::BeforeOperand};

int runFence(const CommandLine &line);
int runPower(const CommandLine &line);
int runNode(const CommandLine &line);
int runMigrate(const CommandLine &line);
int runHa(const CommandLine &line);
int runReplicate(const CommandLine &line);
int runDrbd(const CommandLine &line);
} // namespace Ctl

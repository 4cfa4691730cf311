// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commandline.h"

namespace Ctl
{
inline constexpr Option testOption{
    "--test", "[TARGET]",
    QT_TRANSLATE_NOOP("Core", "Send a test message to every target, or to TARGET."),
    OptionKind::BeforeOperand};

Subcommand watchSubcommand();
int runWatch(const CommandLine &line); // one implementation per platform
} // namespace Ctl

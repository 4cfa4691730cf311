// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

namespace Ctl
{
Subcommand nodeSubcommand();
Subcommand powerSubcommand();
Subcommand guestSubcommand();
Subcommand haSubcommand();
Subcommand updateSubcommand();
Subcommand drillSubcommand();
Subcommand drbdSubcommand();
} // namespace Ctl

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

namespace Ctl
{
Subcommand parseSubcommand();
} // namespace Ctl

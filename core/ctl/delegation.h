// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commandline.h"

namespace Ctl
{
// Runs another command on the same cluster, with the action options of `line`.
int delegateTo(const Subcommand &command, QStringList options, const QStringList &operands,
               const CommandLine &line);
} // namespace Ctl

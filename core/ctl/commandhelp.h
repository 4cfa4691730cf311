// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

namespace Ctl
{
QString optionUsage(const Option &option); // "--reason TEXT"
QString formUsage(const Subcommand &command, const Form &form); // "binomectl ..."

// Translated, and wrapped for a terminal of 80 columns.
QString commandHelp(const Subcommand &command);
QString programHelp(const QList<Subcommand> &commands);
} // namespace Ctl

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/operandpattern.h"
#include "core/ctl/subcommand.h"

namespace Ctl
{
QString optionUsage(const Option &option); // "--reason TEXT"
QString formUsage(const Subcommand &command, const Form &form); // "binomectl ..."
// Those of its aliases that do more than add an operand to the form: "binomectl ...".
QStringList aliasUsages(const Subcommand &command, const Form &form);

// Translated, and wrapped for a terminal of 80 columns.
QString commandHelp(const Subcommand &command);
QString aliasHelp(const QString &name, const QList<Spelling> &spellings);
QString programHelp(const QList<CommandGroup> &groups);
} // namespace Ctl

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/delegation.h"

#include "core/ctl/actionoptions.h"
#include "core/ctl/console.h"

namespace Ctl
{
using namespace Qt::StringLiterals;

int delegateTo(const Subcommand &command, QStringList options, const QStringList &operands,
               const CommandLine &line)
{
    for (const Option &option : withActionOptions()) {
        const QString name = QString::fromLatin1(option.name);
        if (line.has(option) && !option.takesValue())
            options << name;
        for (const QString &value : option.takesValue() ? line.values(option) : QStringList())
            options << name << value;
    }
    const CommandLine delegated(command,
                                options + QStringList{u"--"_s, line.operands().first()} + operands);
    return delegated.error().isEmpty() ? command.run(delegated)
                                       : wrongUsage(delegated.error(), command.name);
}
} // namespace Ctl

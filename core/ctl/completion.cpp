// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/completion.h"

#include "core/ctl/commandline.h"
#include "core/ctl/commandtable.h"
#include "core/ctl/operandpattern.h"

namespace Ctl
{
using namespace Qt::StringLiterals;

namespace
{
QStringList placeholderCompletions(const QString &placeholder)
{
    if (placeholder == u"CLUSTER")
        return {u":clusters"_s, u":files"_s};
    if (placeholder.startsWith(u"FILE"))
        return {u":files"_s};
    return placeholder.isUpper() ? QStringList() : placeholder.split(u'|');
}

QStringList argumentCompletions(const Subcommand &command, const QStringList &before, bool isOption)
{
    const QStringList operands = CommandLine(command, before).operands();
    QStringList words;
    QList<Option> options(globalOptions.cbegin(), globalOptions.cend());
    for (const Form &form : command.forms) {
        const OperandPattern pattern(form, command);
        if (!pattern.startsWith(operands))
            continue;
        const QString placeholder = pattern.placeholderAt(operands.size());
        words << pattern.wordsAt(operands.size()) << placeholderCompletions(placeholder);
        if (command.choices && placeholder == QLatin1StringView(command.choicePlaceholder))
            words << command.choices();
        options << form.only.value_or(command.options);
    }
    if (!isOption)
        return words;
    words.clear();
    for (const Option &option : std::as_const(options))
        words << QString::fromLatin1(option.name);
    return words;
}
} // namespace

QStringList completionsFor(QStringList words)
{
    const QString current = words.isEmpty() ? QString() : words.takeLast();
    const QString previous = words.value(words.size() - 1);
    const std::optional<Subcommand> command = subcommandNamed(takeCommandName(words));
    const std::optional<Option> option
        = optionNamed(previous, allOptions(command.value_or(Subcommand())));
    if (option && option->takesValue())
        return placeholderCompletions(
            QString::fromLatin1(*option->choices != '\0' ? option->choices : option->value));
    QStringList offers{u"--lang"_s, u"--help"_s, u"--version"_s};
    for (const Subcommand &subcommand : subcommands())
        offers << QString::fromLatin1(subcommand.name);
    if (command)
        offers = argumentCompletions(*command, words,
                                     current.startsWith(u'-') && !words.contains(u"--"));
    offers.removeDuplicates();
    return offers;
}
} // namespace Ctl

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/completion.h"

#include "core/ctl/commandline.h"
#include "core/ctl/commandtable.h"
#include "core/ctl/operandpattern.h"

#include <algorithm>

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

// Aliases would double the list, so they are offered only once the user has begun one.
QList<Spelling> spellingsToComplete(const CommandLine &line, const QString &current)
{
    QList<Spelling> spellings = line.spellings();
    spellings.removeIf([&line](const Spelling &spelling) {
        return !spelling.form.help || !spelling.pattern.startsWith(line.typedOperands());
    });
    if (current.isEmpty() && !std::ranges::all_of(std::as_const(spellings), &Spelling::isAlias))
        spellings.removeIf([](const Spelling &spelling) { return spelling.isAlias; });
    return spellings;
}

QStringList argumentCompletions(const CommandLine &line, const QString &current, bool isOption)
{
    const qsizetype index = line.typedOperands().size();
    QStringList words;
    QList<Option> options = allOptions({});
    for (const Spelling &spelling : spellingsToComplete(line, current)) {
        const Subcommand &command = spelling.command;
        const QString placeholder = spelling.pattern.placeholderAt(index);
        words << spelling.pattern.wordsAt(index) << placeholderCompletions(placeholder);
        if (command.choices && placeholder == QLatin1StringView(command.choicePlaceholder))
            words << command.choices();
        options << spelling.options();
    }
    if (!isOption)
        return words;
    words.clear();
    for (const Option &option : std::as_const(options))
        words << QString::fromLatin1(option.name);
    return words;
}

QStringList commandCompletions(const QString &current)
{
    QStringList words{u"--lang"_s, u"--help"_s, u"--version"_s};
    for (const Subcommand &command : subcommands())
        words << QString::fromLatin1(command.name);
    const auto continues = [&current](const QString &word) { return word.startsWith(current); };
    return std::ranges::any_of(std::as_const(words), continues) ? words : aliasNames();
}
} // namespace

QStringList completionsFor(QStringList words)
{
    const QString current = words.isEmpty() ? QString() : words.takeLast();
    const QString previous = words.value(words.size() - 1);
    const QString name = takeCommandName(words);
    const CommandLine line(name, subcommands(), words);
    const std::optional<Option> option = optionNamed(previous, line.knownOptions());
    if (option && option->takesValue())
        return placeholderCompletions(
            QString::fromLatin1(*option->choices != '\0' ? option->choices : option->value));
    if (line.spellings().isEmpty())
        return commandCompletions(current);
    QStringList offers
        = argumentCompletions(line, current, current.startsWith(u'-') && !words.contains(u"--"));
    offers.removeDuplicates();
    return offers;
}
} // namespace Ctl

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commandline.h"

#include "core/base/nearmiss.h"
#include "core/ctl/operandpattern.h"

namespace Ctl
{
using namespace Core;

CommandLine::CommandLine(const Subcommand &command, QStringList arguments)
{
    while (!arguments.isEmpty()) {
        const QString word = arguments.takeFirst();
        if (word == u"--")
            m_operands << std::exchange(arguments, {});
        else if (!word.startsWith(u'-') || (word == u"-" && command.acceptsDash))
            m_operands << word;
        else
            takeOption(command, word == u"-h" ? QString::fromLatin1(helpOption.name) : word,
                       arguments);
    }
    m_operands << m_lastOperands;
    checkForms(command);
}

std::optional<QString> CommandLine::value(const Option &option) const
{
    return has(option) ? std::optional(values(option).constLast()) : std::nullopt;
}

void CommandLine::takeOption(const Subcommand &command, const QString &word, QStringList &rest)
{
    const QString name
        = word.section(u'=', 0, 0); // the value may be a secret, so it is never shown
    const QList<Option> options = allOptions(command);
    const std::optional<Option> option = optionNamed(name, options);
    if (!option) {
        QStringList names;
        for (const Option &known : options)
            names << QString::fromLatin1(known.name);
        return fail(withSuggestion(Message::tr("unknown option %1", {name}), name, names));
    }
    QString value = word.section(u'=', 1);
    const bool hasValue = word.contains(u'=');
    if (hasValue && option->kind == OptionKind::BeforeOperand)
        m_lastOperands << value;
    else if (hasValue && !option->takesValue())
        return fail(Message::tr("%1 takes no value", {name}));
    if (!hasValue && option->takesValue()) {
        // A user who asks for help must never start an action.
        if (rest.isEmpty() || rest.first() == QLatin1StringView(helpOption.name))
            return fail(Message::tr("%1 requires a value", {name}));
        value = rest.takeFirst();
    }
    if (option->takesValue() && option->kind != OptionKind::Repeatable && has(*option))
        return fail(Message::tr("%1 can be given only once", {name}));
    const bool takesFile = QLatin1StringView(option->value) == QLatin1StringView("FILE");
    if (takesFile && value.isEmpty() && !option->acceptsEmptyFileName)
        fail(Message::tr("%1 requires a file name", {name}));
    m_values[option->name] << value;
}

// The command itself reports missing or surplus operands, because it can be more precise.
void CommandLine::checkForms(const Subcommand &command)
{
    QList<Option> allowed(globalOptions.cbegin(), globalOptions.cend());
    bool hasForm = false;
    for (const Form &form : command.forms) {
        const OperandPattern pattern(form, command);
        if (!pattern.matches(m_operands))
            continue;
        allowed << form.only.value_or(command.options);
        hasForm = true;
        for (qsizetype i = 0; i < m_operands.size(); ++i) {
            if (m_operands.at(i).isEmpty() && pattern.placeholderAt(i) == u"FILE")
                fail(Message::tr("missing FILE"));
        }
    }
    if (!hasForm)
        return suggestAction(command);
    for (auto valueIt = m_values.cbegin(); valueIt != m_values.cend(); ++valueIt) {
        const QString name = QString::fromLatin1(valueIt.key());
        if (!optionNamed(name, allowed))
            fail(Message::tr("%1 does not apply to this action", {name}));
    }
}

void CommandLine::suggestAction(const Subcommand &command)
{
    for (qsizetype i = 0; i < m_operands.size(); ++i) {
        const QString &word = m_operands.at(i);
        QStringList actions;
        bool isAccepted = false;
        for (const Form &form : command.forms) {
            const OperandPattern pattern(form, command);
            if (pattern.startsWith(m_operands.first(i)))
                actions << pattern.wordsAt(i);
            isAccepted = isAccepted || pattern.startsWith(m_operands.first(i + 1));
        }
        if (!isAccepted && !closestSpelling(word, actions).isEmpty())
            return fail(withSuggestion(Message::tr("unknown action %1", {word}), word, actions));
    }
}

void CommandLine::fail(const Message &error)
{
    if (m_error.isEmpty())
        m_error = error;
}

QList<Option> allOptions(const Subcommand &command)
{
    return command.options + QList<Option>(globalOptions.cbegin(), globalOptions.cend());
}

std::optional<Option> optionNamed(const QString &name, const QList<Option> &options)
{
    for (const Option &option : options) {
        if (name == QLatin1StringView(option.name))
            return option;
    }
    return std::nullopt;
}

Message withSuggestion(const Message &error, const QString &word, const QStringList &candidates)
{
    const QString meant = closestSpelling(word, candidates);
    return meant.isEmpty() ? error
                           : Message::tr("%1; did you mean %2?", {MessageList{error}, meant});
}
} // namespace Ctl

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commandline.h"

#include "core/base/nearmiss.h"
#include "core/ctl/commandhelp.h"

#include <algorithm>

namespace Ctl
{
using namespace Core;

CommandLine::CommandLine(const QString &name, const QList<Subcommand> &commands,
                         QStringList arguments)
    : m_spellings(spellingsNamed(name, commands)), m_knownOptions(allOptions({}))
{
    for (const Spelling &spelling : std::as_const(m_spellings)) {
        m_knownOptions << spelling.options();
        if (!spelling.isAlias)
            m_command = spelling.command;
    }
    while (!arguments.isEmpty()) {
        const QString word = arguments.takeFirst();
        if (word == u"--")
            m_typedOperands << std::exchange(arguments, {});
        else if (!word.startsWith(u'-') || (word == u"-" && m_command.acceptsDash))
            m_typedOperands << word;
        else
            takeOption(word == u"-h" ? QString::fromLatin1(helpOption.name) : word, arguments);
    }
    m_typedOperands << m_lastOperands;
    m_operands = m_typedOperands;
    if (m_spellings.isEmpty())
        return;
    const Spelling &best = *std::ranges::max_element(
        std::as_const(m_spellings), {}, [this](const Spelling &each) { return rankOf(each); });
    if (rankOf(best))
        selectForm(best);
    else
        explainMismatch(name);
}

CommandLine::CommandLine(const Subcommand &command, QStringList arguments)
    : CommandLine(QString::fromLatin1(command.name), {command}, std::move(arguments))
{
}

int CommandLine::run() const
{
    return m_form && m_form->run ? m_form->run(*this) : m_command.run(*this);
}

QStringList CommandLine::arguments(const char *placeholder) const
{
    return m_arguments.value(QString::fromLatin1(placeholder));
}

std::optional<QString> CommandLine::value(const Option &option) const
{
    return has(option) ? std::optional(values(option).constLast()) : std::nullopt;
}

void CommandLine::takeOption(const QString &word, QStringList &rest)
{
    const QString name
        = word.section(u'=', 0, 0); // the value may be a secret, so it is never shown
    const std::optional<Option> option = optionNamed(name, m_knownOptions);
    if (!option) {
        QStringList names;
        for (const Option &known : std::as_const(m_knownOptions))
            names << QString::fromLatin1(known.name);
        names.removeDuplicates();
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

// Unset if the spelling does not match. One that an option selects comes first. An alias precedes
// a form, so that a released command keeps its meaning on a node that is named like an action.
std::optional<qsizetype> CommandLine::rankOf(const Spelling &spelling) const
{
    if (!spelling.pattern.matches(m_typedOperands))
        return std::nullopt;
    const QList<Option> &required = spelling.pattern.requiredOptions();
    if (std::ranges::all_of(required, [this](const Option &option) { return has(option); }))
        return 1 + 2 * required.size() + (spelling.isAlias ? 1 : 0);
    if (spelling.isAlias)
        return std::nullopt;
    return 0; // the command reports the missing option
}

void CommandLine::selectForm(const Spelling &spelling)
{
    m_command = spelling.command;
    m_form = spelling.form;
    m_arguments = spelling.pattern.argumentsIn(m_typedOperands);
    if (arguments("FILE").contains(QString()))
        fail(Message::tr("missing FILE"));
    checkOptions(spelling);
    if (!spelling.isAlias)
        return;
    for (const Option &option : spelling.pattern.requiredOptions()) {
        if (option.takesValue())
            m_arguments.insert(QString::fromLatin1(option.value), values(option));
    }
    m_operands = OperandPattern(QString::fromLatin1(spelling.form.usage), m_command)
                     .operandsWith(m_arguments);
}

void CommandLine::checkOptions(const Spelling &selected)
{
    QList<Option> allowed = allOptions({}) + selected.options();
    for (const Spelling &other : std::as_const(m_spellings)) {
        if (!selected.isAlias && !other.isAlias && rankOf(other))
            allowed << other.options();
    }
    for (auto valueIt = m_values.cbegin(); valueIt != m_values.cend(); ++valueIt) {
        const QString name = QString::fromLatin1(valueIt.key());
        if (!optionNamed(name, allowed))
            fail(Message::tr("%1 does not apply to this action", {name}));
    }
}

void CommandLine::explainMismatch(const QString &name)
{
    const auto failWithUsage = [this](const QString &word, const Spelling &spelling) {
        fail(Message::tr("wrong number of arguments for %1", {word}),
             Message::tr("usage: %1", {formUsage(spelling.command, spelling.form)}));
    };
    QStringList actions;
    for (const Spelling &spelling : std::as_const(m_spellings)) {
        if (const QString action = spelling.pattern.actionIn(m_operands); !action.isEmpty())
            return failWithUsage(action, spelling);
        if (!spelling.isAlias && spelling.form.help)
            actions << spelling.pattern.wordsAt(1);
    }
    actions.removeDuplicates();
    if (!actions.isEmpty() && m_operands.size() > 1)
        return reportUnknownAction(actions);
    if (m_command.run) // it can be more precise
        return;
    if (m_operands.isEmpty() && m_command.name)
        return fail(Message::tr("missing CLUSTER"));
    failWithUsage(name, m_spellings.constFirst());
}

void CommandLine::reportUnknownAction(const QStringList &actions)
{
    const Message hint = Message::tr("the actions after CLUSTER are: %1", {actions.join(u", ")});
    // In an alias, the action may be in another place.
    for (qsizetype i = 1; i < m_operands.size(); ++i) {
        const QString &word = m_operands.at(i);
        QStringList candidates;
        for (const Spelling &spelling : std::as_const(m_spellings)) {
            if (spelling.pattern.startsWith(m_operands.first(i)))
                candidates << spelling.pattern.wordsAt(i);
        }
        if (!closestSpelling(word, candidates).isEmpty())
            return fail(withSuggestion(Message::tr("unknown action %1", {word}), word, candidates),
                        hint);
    }
    fail(Message::tr("unknown action %1", {m_operands.at(1)}), hint);
}

void CommandLine::fail(const Message &error, const Message &hint)
{
    if (!m_error.isEmpty())
        return;
    m_error = error;
    m_hint = hint;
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

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/operandpattern.h"

#include <algorithm>

namespace Ctl
{
OperandPattern::OperandPattern(const QString &usage, const Subcommand &command)
{
    const QList<Option> options = command.options + command.aliasOptions;
    QStringList words = usage.split(u' ', Qt::SkipEmptyParts);
    while (!words.isEmpty()) {
        QString word = words.takeFirst();
        const auto option = std::ranges::find_if(options, [&word](const Option &candidate) {
            return word == QLatin1StringView(candidate.name);
        });
        if (option != options.cend()) {
            m_options << *option;
            if (option->takesValue())
                words.removeFirst();
        }
        if (word.startsWith(u"--"))
            continue;
        m_lastRepeats = word.endsWith(u"...");
        if (!word.startsWith(u'['))
            ++m_required;
        m_operands << word.remove(u'[').remove(u']').remove(u'.');
    }
}

bool OperandPattern::matches(const QStringList &operands) const
{
    return operands.size() >= m_required && startsWith(operands);
}

bool OperandPattern::startsWith(const QStringList &operands) const
{
    for (qsizetype i = 0; i < operands.size(); ++i) {
        if (placeholderAt(i).isEmpty() && !wordsAt(i).contains(operands.at(i)))
            return false;
    }
    return true;
}

QString OperandPattern::actionIn(const QStringList &operands) const
{
    for (qsizetype i = 0; i < m_operands.size(); ++i) {
        if (const QStringList words = wordsAt(i); !words.isEmpty())
            return words.contains(operands.value(i)) ? operands.at(i) : QString();
    }
    return {};
}

OperandPattern::Arguments OperandPattern::argumentsIn(const QStringList &operands) const
{
    Arguments arguments;
    for (qsizetype i = 0; i < operands.size(); ++i) {
        if (const QString placeholder = placeholderAt(i); !placeholder.isEmpty())
            arguments[placeholder] << operands.at(i);
    }
    return arguments;
}

QStringList OperandPattern::operandsWith(Arguments arguments) const
{
    QStringList operands;
    for (qsizetype i = 0; !operandAt(i).isEmpty(); ++i) {
        const QString placeholder = placeholderAt(i);
        if (placeholder.isEmpty())
            operands << wordsAt(i).constFirst();
        else if (arguments.value(placeholder).isEmpty())
            break;
        else
            operands << arguments[placeholder].takeFirst();
    }
    return operands;
}

QString OperandPattern::operandAt(qsizetype index) const
{
    return m_operands.value(m_lastRepeats ? std::min(index, m_operands.size() - 1) : index);
}

QStringList OperandPattern::wordsAt(qsizetype index) const
{
    return placeholderAt(index).isEmpty() ? operandAt(index).split(u'|', Qt::SkipEmptyParts)
                                          : QStringList();
}

QString OperandPattern::placeholderAt(qsizetype index) const
{
    const QString operand = operandAt(index);
    return operand.isUpper() ? operand : QString();
}

QList<Option> Spelling::options() const
{
    return form.only.value_or(command.options) + pattern.requiredOptions();
}

QList<Spelling> spellingsNamed(const QString &name, const QList<Subcommand> &commands)
{
    QList<Spelling> spellings;
    for (const Subcommand &command : commands) {
        for (const Form &form : command.forms) {
            if (name == QLatin1StringView(command.name))
                spellings << Spelling{.command = command,
                                      .form = form,
                                      .pattern = {QString::fromLatin1(form.usage), command}};
            for (const QByteArray &text : form.aliases) {
                const QString alias = QString::fromLatin1(text);
                if (name == alias.section(u' ', 0, 0))
                    spellings << Spelling{.command = command,
                                          .form = form,
                                          .pattern = {alias.section(u' ', 1), command},
                                          .isAlias = true};
            }
        }
    }
    return spellings;
}
} // namespace Ctl

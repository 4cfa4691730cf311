// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/operandpattern.h"

#include <algorithm>

namespace Ctl
{
OperandPattern::OperandPattern(const Form &form, const Subcommand &command)
{
    QStringList words = QString::fromLatin1(form.usage).split(u' ');
    while (!words.isEmpty()) {
        QString word = words.takeFirst();
        const auto takesValue = [&word](const Option &option) {
            return word == QLatin1StringView(option.name) && option.takesValue();
        };
        if (std::ranges::any_of(command.options, takesValue))
            words.removeFirst();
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
} // namespace Ctl

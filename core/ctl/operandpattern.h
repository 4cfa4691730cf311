// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

#include <QMap>

namespace Ctl
{
// The operands and the required options of a usage; see Form.
class OperandPattern
{
public:
    using Arguments = QMap<QString, QStringList>; // by placeholder

    OperandPattern(const QString &usage, const Subcommand &command);

    bool matches(const QStringList &operands) const;
    bool startsWith(const QStringList &operands) const;
    // The pattern's action if the operands have it in the right place, whatever their number.
    QString actionIn(const QStringList &operands) const;
    QStringList wordsAt(qsizetype index) const; // empty for a placeholder
    QString placeholderAt(qsizetype index) const; // empty for a literal word, or past the end
    const QList<Option> &requiredOptions() const { return m_options; }

    Arguments argumentsIn(const QStringList &operands) const;
    QStringList operandsWith(Arguments arguments) const; // the reverse of argumentsIn()

private:
    QString operandAt(qsizetype index) const;

    QStringList m_operands; // without brackets and dots
    QList<Option> m_options;
    qsizetype m_required = 0;
    bool m_lastRepeats = false;
};

// A form, as it is written in the help or in one of its aliases.
struct Spelling {
    Subcommand command;
    Form form;
    OperandPattern pattern;
    bool isAlias = false;

    QList<Option> options() const; // without the global ones
};
QList<Spelling> spellingsNamed(const QString &name, const QList<Subcommand> &commands);
} // namespace Ctl

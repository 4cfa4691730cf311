// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/operandpattern.h"
#include "core/ctl/subcommand.h"

#include <QMap>

namespace Ctl
{
// The arguments of one command. Options may appear anywhere before "--", as "--name VALUE" or
// "--name=VALUE".
class CommandLine
{
public:
    // Reads all arguments even after an error, so that --help and --lang still apply. `name` is
    // that of one of the commands, or the first word of an alias.
    CommandLine(const QString &name, const QList<Subcommand> &commands, QStringList arguments);
    CommandLine(const Subcommand &command, QStringList arguments);

    // Returns the first error, or an empty message.
    const Core::Message &error() const { return m_error; }
    const Core::Message &hint() const { return m_hint; } // what would have been valid; may be empty
    const QList<Spelling> &spellings() const { return m_spellings; } // empty for an unknown name
    const QList<Option> &knownOptions() const { return m_knownOptions; }
    // The command of form(). Without a form, the command that was named, if any.
    const Subcommand &command() const { return m_command; }
    const std::optional<Form> &form() const { return m_form; }
    int run() const; // requires a known name and no error; returns the exit code

    const QStringList &typedOperands() const { return m_typedOperands; }
    const QStringList &operands() const { return m_operands; } // an alias is replaced by its form
    QStringList arguments(const char *placeholder) const;
    QString argument(const char *placeholder) const { return arguments(placeholder).value(0); }
    bool has(const Option &option) const { return m_values.contains(option.name); }
    std::optional<QString> value(const Option &option) const; // returns the last occurrence
    QStringList values(const Option &option) const { return m_values.value(option.name); }

private:
    void takeOption(const QString &word, QStringList &rest);
    std::optional<qsizetype> rankOf(const Spelling &spelling) const;
    void selectForm(const Spelling &spelling);
    void checkOptions(const Spelling &selected);
    void explainMismatch(const QString &name);
    void reportUnknownAction(const QStringList &actions);
    void fail(const Core::Message &error, const Core::Message &hint = {});

    QList<Spelling> m_spellings;
    QList<Option> m_knownOptions;
    Subcommand m_command = {};
    std::optional<Form> m_form;
    QStringList m_typedOperands;
    QStringList m_operands;
    QStringList m_lastOperands; // from options of the kind BeforeOperand
    OperandPattern::Arguments m_arguments;
    QMap<QByteArray, QStringList> m_values; // by option name
    Core::Message m_error;
    Core::Message m_hint;
};

QList<Option> allOptions(const Subcommand &command); // includes the global options
std::optional<Option> optionNamed(const QString &name, const QList<Option> &options);
// Adds the candidate that was probably meant to an error about `word`, if there is one.
Core::Message withSuggestion(const Core::Message &error, const QString &word,
                             const QStringList &candidates);
} // namespace Ctl

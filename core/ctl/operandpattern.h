// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

namespace Ctl
{
// The operands of a form, without its options.
class OperandPattern
{
public:
    OperandPattern(const Form &form, const Subcommand &command);

    bool matches(const QStringList &operands) const;
    bool startsWith(const QStringList &operands) const;
    QStringList wordsAt(qsizetype index) const; // empty for a placeholder
    QString placeholderAt(qsizetype index) const; // empty for a literal word, or past the end

private:
    QString operandAt(qsizetype index) const;

    QStringList m_operands; // without brackets and dots
    qsizetype m_required = 0;
    bool m_lastRepeats = false;
};
} // namespace Ctl

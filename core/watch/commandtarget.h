// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/target.h"

namespace Watch
{
// Runs a program without a shell. The alert is passed as JSON on standard input and in
// BINOME_ALERT_* variables, never in arguments.
class CommandTarget final : public Target
{
public:
    explicit CommandTarget(QStringList command); // the program, then its arguments
    SendResult send(const Alert &alert, const SendLimits &limits) const override;
    QStringList destination() const override { return m_command; }

private:
    const QStringList m_command;
};
} // namespace Watch

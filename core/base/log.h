// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLoggingCategory>

// One logging category per subject, such as "binome.ssh". Never log a secret: use redacted().
namespace Core
{
Q_DECLARE_LOGGING_CATEGORY(lcSsh)
Q_DECLARE_LOGGING_CATEGORY(lcBmc)
Q_DECLARE_LOGGING_CATEGORY(lcCollect)
Q_DECLARE_LOGGING_CATEGORY(lcStore)
Q_DECLARE_LOGGING_CATEGORY(lcConfig)
Q_DECLARE_LOGGING_CATEGORY(lcGui)

// Replaces likely secrets with "***": passwd=, password:, shared-secret "...", ipmitool's -P WORD.
// Used for logs, recordings and any text that leaves the machine.
QByteArray redacted(const QByteArray &text);
} // namespace Core

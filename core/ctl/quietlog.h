// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace Ctl
{
// While it exists, Binôme's log lines stay off the terminal, because a command reports its own
// results. Warnings are printed as messages. keepProgramLog() still receives every line. It does
// nothing if the user asks for the log with QT_LOGGING_RULES. Use one at a time.
class QuietLog
{
public:
    QuietLog();
    ~QuietLog();
    Q_DISABLE_COPY_MOVE(QuietLog)
};
} // namespace Ctl

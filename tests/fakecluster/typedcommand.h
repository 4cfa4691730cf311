// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"

namespace Testing
{
// A detached node task is wrapped in a script (core/action/steps/nodetask.cpp) together with its
// key. Without a command, the script queries the result of that task.
inline bool isNodeTask(const Core::Command &command)
{
    return command.arguments.value(1).contains(QStringLiteral("setsid"));
}
inline QString taskKey(const Core::Command &command)
{
    return command.arguments.value(3);
}
// The command as a user would type it. It has no program if it only queries a task's result.
inline Core::Command typed(const Core::Command &command)
{
    if (!isNodeTask(command))
        return command;
    Core::Command order;
    order.program = command.arguments.value(7);
    order.arguments = command.arguments.mid(8);
    return order;
}
} // namespace Testing

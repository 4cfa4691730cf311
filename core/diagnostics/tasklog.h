// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/base/error.h"
#include "core/diagnostics/redactor.h"

// The log of one Proxmox VE task, read on request. Pure.
namespace Core
{
struct TaskLog {
    QStringList lines; // printable, without secrets
    bool truncated = false; // only the end of a long log was read
};

// The node that ran the task and has its log; empty if `upid` is not a task ID.
NodeName nodeOfTask(const QString &upid);
// Refused if `upid` is not a task ID.
Expected<Command> taskLogCommand(const QString &upid);
Expected<TaskLog> taskLogOf(const CommandOutput &output, const Redactor &redactor);
} // namespace Core

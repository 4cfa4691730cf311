// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/pvehistory.h"

#include <QByteArrayView>

#include <optional>

// The task index, HA journal and backup logs of a Proxmox VE node. A crash permanently leaves
// damaged lines in these files, so the parsers skip unrecognized lines.
namespace Core
{
// Parses one line of /var/log/pve/tasks/index or active. Returns no value if it is not a task.
std::optional<PveTask> parsePveTaskLine(QByteArrayView line);
// Parses such lines. A failed task may be followed by "before LINE" and "error LINE": the first
// error in its log and the line above it.
Expected<PveTasks> parsePveTasks(QByteArrayView text);

// journalctl -o short-unix
Expected<PveHaMessages> parsePveHaMessages(QByteArrayView text);

// "written TIME FILE" for each file of /var/log/vzdump, then the result lines of those files and of
// vzdump task logs as grep -H prints them, and the tasks that destroyed a guest.
Expected<PveBackups> parsePveBackups(QByteArrayView text);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"

#include <QString>

namespace Core
{
// The text of a shell script in resources/node, such as "lease.sh", without its comment lines.
QString nodeScript(const QString &name);

// The machine completes the command even if the action is cancelled or the connection is lost.
Command detachedCommand(Command command);

// Exits with 0 if only root can change `path`, an existing file or folder, or redirect it.
// Otherwise the command prints the first part of the path that is unsafe or missing.
Command trustedPathCommand(const QString &path);
} // namespace Core

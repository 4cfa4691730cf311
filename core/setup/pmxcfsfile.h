// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"

namespace Core
{
// Replaces a file in /etc/pve atomically, and so on every node. writeCommand() cannot, because
// pmxcfs refuses chmod.
Command pmxcfsWriteCommand(const QString &path, const QByteArray &content);
} // namespace Core

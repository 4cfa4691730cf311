// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/base/error.h"

// Allocates the session slots that sshd allows per connection.
namespace Core
{
// Returns the maximum number of slots in use, including the new one, at which a command with this
// claim may start.
size_t slotLimitFor(Claim claim);
bool mayWaitForSlot(Claim claim); // if false, the command is refused when no slot is free
Error noFreeSlotError(const QString &host); // the error for a command that may not wait
// The error for a command that could not be sent within this time.
Error commandNotSentError(const QString &host, std::chrono::milliseconds time, bool hadSlot);
} // namespace Core

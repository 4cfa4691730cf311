// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/restore.h"

// The checks that a restore runs on the nodes. They write nothing.
namespace Core
{
// The guest has not been started, and still has the disks that it had in the plan.
Expected<void> confirmGuestIdle(Shell &shell, const Restore &restore);
// In addition, nothing has the volumes open on either node.
Expected<void> confirmUnused(Shell &shell, const Restore &restore, RestoreProgress &found);
// Both nodes are Connected and UpToDate. Waits for a resync that is running.
Expected<void> confirmReplicated(Shell &shell, const Restore &restore);

Step inspectStep(const Restore &restore, const SharedRestoreProgress &found);
Step verifyCopyStep(const Restore &restore, const SavedVolume &saved,
                    const SharedRestoreProgress &found);
// Compares checksums where the peer is Primary. A Secondary cannot be read, so DRBD's state counts.
Step verifyPeerStep(const Restore &restore, const SharedRestoreProgress &found);
} // namespace Core

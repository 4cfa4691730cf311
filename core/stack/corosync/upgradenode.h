// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/updaterecord.h"
#include "core/stack/corosync/updatestack.h"

// The parts of a rolling update that change the software of a drained node. Each can be repeated.
namespace Core
{
// Installs the approved changes, or follows the upgrade that is already running. Refuses if other
// changes are pending.
Expected<void> upgradePackages(Shell &shell, const UpdateStack &stack, UpdateRecord record,
                               const QList<PackageChange> &approved);
Expected<void> checkNextKernel(Shell &shell, const NodeName &node, const KernelModules &required);
inline constexpr std::chrono::milliseconds backupWaitBeforeReboot = std::chrono::hours(1);
// Returns when the node is reachable again. Fails rather than interrupt a backup.
Expected<void> rebootIfNeeded(Shell &shell, const UpdateStack &stack, const NodeName &node,
                              const KernelModules &required);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/verbtable.h"
#include "core/model/facts/guests.h"

// A backup or a replication locks its guest, and Proxmox VE then fails a migration or a shutdown.
namespace Core
{
// Plans as if the running backups had ended. The plan first waits for the locks of the guests that
// it changes, and retries a move if its guest is locked again.
ActionPlan planWithLockWaits(PlanOfVerb planner, const Verb &verb, const ClusterSnapshot &snapshot);
template <PlanOfVerb planner>
ActionPlan withLockHandling(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return planWithLockWaits(planner, verb, snapshot);
}

// Shows the task that locks one of the guests that the plan moves.
void noteGuestLocks(ActionPlan &plan, const ClusterSnapshot &snapshot);
// A command that failed on a guest lock has changed nothing.
bool failedOnGuestLock(const Expected<void> &result);
bool isBackupRunningOn(const NodeName &node, const ClusterSnapshot &snapshot);
// The command that removes the lock of a backup that was killed. Empty if the guest has no such
// lock.
QString unlockAfterKilledBackup(const GuestView &guest, const ClusterSnapshot &snapshot);
} // namespace Core

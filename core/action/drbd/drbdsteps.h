// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbdpair.h"
#include "core/action/steps/steps.h"

// Steps shared by several DRBD plans. Each is verified on snapshots requested after its command.
namespace Core
{
// Called for every snapshot during a resync. Returning an error ends the wait.
using SyncGuard = std::function<Expected<void>(Shell &, const ClusterSnapshot &)>;
// Waits until both sides are Connected, UpToDate and in sync, and reports progress. Fails as soon
// as a side drops the connection.
Step syncStep(Message title, const DrbdPair &pair, const SyncGuard &guard = {});

// The condition must hold for each volume of the resource.
Condition volumeCondition(const NodeName &node, const ResourceName &resource,
                          const Message &expectedText,
                          const std::function<bool(const DrbdResource &)> &predicate);
Condition drbdRoleCondition(const NodeName &node, const ResourceName &resource, Role role);
Condition standAloneCondition(const NodeName &node, const ResourceName &resource);
Condition
connectingCondition(const NodeName &node,
                    const ResourceName &resource); // any connection state except StandAlone
Condition bothConnectedCondition(const NodeName &a, const NodeName &b,
                                 const ResourceName &resource);

// The progress of a resync or verification. A step may follow several resources in turn.
StepProgress progressOf(const ResourceName &resource, const SyncProgress &sync);
} // namespace Core

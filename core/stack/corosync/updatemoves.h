// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/updaterecord.h"
#include "core/stack/corosync/updatestack.h"

// The parts of a rolling update that take a node out of service and put it back. Each can be
// repeated, and runs the plans of the actions that an administrator would use.
namespace Core
{
// The actions that drain the node from its current state.
QList<Verb> drainVerbs(const UpdateStack &stack, const NodeName &node,
                       const ClusterSnapshot &snapshot);

// The HA guests that ran when the update began, and keep running during it.
QList<int> recordedHaGuests(const UpdateRecord &record, const ClusterSnapshot &snapshot);

// These functions act on `record.node`.
Expected<void> drainNode(Shell &shell, const UpdateStack &stack, const UpdateRecord &record);
Expected<void> returnNodeToService(Shell &shell, const UpdateStack &stack,
                                   const UpdateRecord &record);
// Starts the guests that the drain shut down. HA starts none on a node in maintenance.
Expected<void> startStayingGuests(Shell &shell, const UpdateStack &stack,
                                  const UpdateRecord &record);
Expected<void> moveGuestsBack(Shell &shell, const UpdateStack &stack, const UpdateRecord &record);

inline constexpr std::chrono::hours updateResyncTimeout{6};
// Waits until the data is in sync and Failover is ready.
Expected<void> awaitRedundancy(Shell &shell, const UpdateStack &stack);

// Writes the record to both nodes.
Expected<void> saveUpdateRecord(Shell &shell, const UpdateRecord &record);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/guestplan.h"

// Which guests of a node are under HA, and which stop with the node (rule 11).
namespace Core
{
// The node owns the service, which is not stopped, disabled or failed.
bool isOwned(const HaService &service, const NodeName &node);
QStringList servicesOwnedBy(const NodeName &node, const ClusterSnapshot &snapshot); // by name
// Warns about non-HA guests that stop with the node. Returns true if there are any.
bool reportLostGuests(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core

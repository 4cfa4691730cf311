// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/guestplan.h"

// What of a node's guests its HA manager has, and what stops with the node (rule 11).
namespace Core
{
// In no state of rest.
bool isOwned(const HaService &service, const NodeName &node);
QStringList servicesOwnedBy(const NodeName &node, const ClusterSnapshot &snapshot); // by name
// Guests outside HA that run there and stop with the node: a warning, and then true.
bool reportLostGuests(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core

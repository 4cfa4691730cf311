// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Plans that take a node of Proxmox VE out of service, with their effect on its HA guests.
namespace Core
{
ActionPlan planPveMaintenance(const Verb &verb, const ClusterSnapshot &snapshot);
// Reboot, shutdown and the power commands; the first two follow the shutdown policy.
ActionPlan planPvePower(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core

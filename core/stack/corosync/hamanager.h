// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/model/health/health.h"

// Planning code shared by the Proxmox VE HA manager and Pacemaker.
namespace Core
{
// A step for a command that the manager accepts at once and executes asynchronously. Waits up to
// `timeout` for the condition.
Step managerStep(const NodeName &on, Message title, const CopyEffects &copies,
                 const Command &command, Condition condition, std::chrono::seconds timeout);

// Checks that guests which the manager starts on the node will find their data there. If they may
// not, an administrator must type `name` and give a reason.
void checkIncomingGuestData(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &on,
                            const QString &name, const ClusterSnapshot &snapshot);

// The checks common to all managers for disarming cluster-wide HA (for network maintenance) and
// rearming it. The caller adds the step. `missing` describes what HA does not do while disarmed.
ActionPlan planHaArmOrDisarm(const Verb &verb, const ClusterSnapshot &snapshot,
                             const char *missing);
Condition haArmedCondition(bool armed);
std::optional<bool> isArmed(const ClusterSnapshot &snapshot); // nullopt if no manager reports it
// A disarmed manager would accept the command and do nothing.
void blockWhileDisarmed(ActionPlan &plan);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/model/health.h"

// What the HA managers of today have in common, Proxmox VE's and Pacemaker.
namespace Core
{
// An order that they take at once and carry out by themselves: the condition is awaited for
// `takes`.
Step managerStep(const NodeName &on, Message title, const Command &order, Condition condition,
                 std::chrono::seconds takes);

// The manager starts these on that node: whether they find their data there. Where they may not, an
// administrator types `name` and says why.
void checkArrival(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &on,
                  const QString &name, const ClusterSnapshot &snapshot);

// HA of the whole cluster at rest, for work on its network, and at work again: what is checked
// alike for each manager. The step is its own. `missing`: what nobody does meanwhile.
ActionPlan planArmed(const Verb &verb, const ClusterSnapshot &snapshot, const char *missing);
Condition seesArmed(bool wanted);
std::optional<bool> isArmed(const ClusterSnapshot &snapshot); // none: no manager tells
void blockWhileDisarmed(
    ActionPlan &plan); // a blocker: the manager would take the order and do nothing
} // namespace Core

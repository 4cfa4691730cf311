// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/stack/pacemaker/pacemakerendstate.h"

// The resources that a move concerns, and its goal.
namespace Core
{
// The running guests in `name`, or its promoted role if only one node may have it.
QList<PacemakerResource> movableResources(const QString &name, const PacemakerStatus &status);
// The running guests that need `name`; all of them if the constraints are unknown.
QList<GuestView> runningDependentsOf(const QString &name, const ClusterSnapshot &snapshot);
ChangeGoal runsOnNodeGoal(const QString &name, const NodeName &target, const PacemakerStatus &known,
                          const ClusterSnapshot &snapshot);
} // namespace Core

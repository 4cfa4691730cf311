// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"
#include "core/plan/plan.h"

// Planners use these functions to record the changes that a plan makes. For one guest, a later call
// replaces an earlier one.
namespace Core
{
// An empty node means that the HA manager chooses.
void expectStart(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &on);
void expectRestart(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &on);
void expectMigration(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &to);
void expectStop(ActionPlan &plan, const QList<GuestView> &guests,
                StoppedUntil until = StoppedUntil::Started);
// The guests stop, and their HA service is disabled.
void expectDisabled(ActionPlan &plan, const QList<GuestView> &guests);
// The guests stop with their node and are not restarted elsewhere.
void expectLoss(ActionPlan &plan, const QList<GuestView> &guests);
void markUnpredicted(ActionPlan &plan, const QList<GuestView> &guests);
// Records how the loss of its peer affects the guests that already run on `survivor`.
void expectSideEffects(ActionPlan &plan, const NodeName &survivor, const ClusterSnapshot &snapshot);

// Records how long each restarted guest is down, rounded to tens of seconds. Also adds a note.
void expectOutage(ActionPlan &plan, const TimeRange &outage);
// Like expectOutage(), for a failover from `node`, if it has HA guests and the stack's times are
// known.
void expectFailoverOutage(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
// Starting the whole cluster does not restart a node that is already a member.
NodeChange changeByClusterStart(const NodeName &node, const ClusterSnapshot &snapshot);
} // namespace Core

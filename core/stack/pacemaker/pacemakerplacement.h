// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction/clusterkind.h"

// Where Pacemaker's scheduler puts resources after a failure. The placements come from
// crm_simulate; crm_mon only supplies the reasons.
namespace Core
{
GuestFate predictPlacement(const GuestView &guest, const NodeName &to,
                           const ClusterSnapshot &snapshot);
std::optional<GuestFate> predictSideEffect(const GuestView &guest, const NodeName &survivor,
                                           const ClusterSnapshot &snapshot);
// Whether the node runs the guest once it is alone and has no quorum.
bool runsWithoutQuorum(const GuestView &guest, const NodeName &node,
                       const ClusterSnapshot &snapshot);
// Clones and resources on remote nodes that would run nowhere.
QList<Consequence> predictNonGuestLosses(const NodeName &survivor, const ClusterSnapshot &snapshot);
std::optional<GuestFate> predictNetworkLoss(const GuestView &guest,
                                            const ClusterSnapshot &snapshot);

// A reason visible in crm_mon why the resource, group or clone cannot run on the node. This
// includes DRBD's constraint on its storage. Empty if there is none.
Message placementObstacleOn(const NodeName &node, const QString &name,
                            const PacemakerStatus &status, const ClusterSnapshot &snapshot);
} // namespace Core

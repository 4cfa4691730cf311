// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/model/health/replication.h"
#include "core/model/health/writeloss.h"

// Advice about DRBD's roles on Proxmox VE 3, where no cluster manager sets them. Pure.
namespace Core
{
// Only the Secondary role keeps HA from starting guests once a pending fence succeeds.
// Returns false, and changes nothing, if the node cannot be demoted.
bool offerDemotion(Problem &problem, const WriteLoss &loss, const ClusterSnapshot &snapshot);

// A node that has booted alone waits for its peer's DRBD, which a reinstalled peer never starts.
// Promoting it confirms the loss of that peer's writes, before the peer is rebuilt.
void adviseOnReinstalledNode(Problems &problems, const QList<VolumeCopies> &copies,
                             const ClusterSnapshot &snapshot);

// For the guests that cannot fail over because a dual-primary resource is Secondary on one node.
void offerPromotions(Problems &problems, const QList<ReplicationView> &replication,
                     const ClusterSnapshot &snapshot);
} // namespace Core

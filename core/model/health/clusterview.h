// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/freshfacts.h"
#include "core/model/health/divergence.h"
#include "core/model/health/guesthomes.h"
#include "core/model/health/health.h"

namespace Core
{
// A snapshot and everything derived from it. It is computed once per snapshot and shared by all
// readers, so that they cannot contradict each other.
struct ClusterView {
    SnapshotPtr snapshot;
    Health health;
    QList<GuestView> guests; // sorted by id
    QList<ReplicationView> replication;
    QList<Apart> apart; // why DRBD resources are disconnected
    QMap<int, GuestHome> homes = {}; // by guest; only for guests that were observed
};
// Without the ages of the facts the Failover verdict is never Ok.
ClusterView viewOf(const SnapshotPtr &snapshot, const AgeOf &age = {});

// Whether a split brain is proven, or a repair needs a decision.
bool needsSplitBrainAssistant(const ClusterView &view);
const GuestView *guestOf(const ClusterView &view, int id); // null if there is no such guest
const GuestView *guestWithName(const ClusterView &view, const QString &name); // by shortGuestName()
// The home of a guest that runs on another node; null if it runs at home or its home is unknown.
const GuestHome *homeOfDisplacedGuest(const ClusterView &view, const GuestView &guest);
const ReplicationView *resourceOf(const ClusterView &view, const ResourceName &name);
} // namespace Core

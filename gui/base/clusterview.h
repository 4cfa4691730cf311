// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/divergence.h"
#include "core/model/guesthomes.h"
#include "gui/base/clustersource.h"

namespace Gui
{
// One snapshot with everything judged from it, made once a publication and shared by the picture,
// the tree, the tables, the banner and the inspector: they cannot contradict one another.
struct ClusterView {
    Core::SnapshotPtr snapshot;
    Core::Health health;
    QList<Core::GuestView> guests;
    QList<Core::ReplicationView> replication;
    QList<Core::Apart> apart; // why sides are apart, by evidence
    QMap<int, Core::GuestHome> homes = {}; // by guest, as far as somebody watched
};
// Without the ages of its facts the third verdict is never good.
ClusterView viewOf(const Core::SnapshotPtr &snapshot, const Core::AgeOf &age = {});
Core::AgeOf agesOf(const ClusterSource &source); // which has to outlive it
void grow(ClusterView &view, const Core::AgeOf &age); // older: what time alone changes

// A split brain is proven, or one has left something to decide.
bool needsAssistant(const ClusterView &view);
const Core::GuestView *guestOf(const ClusterView &view, int id); // null: none of that number
// Runs away from where it lives; null: it does not, or nobody knows.
const Core::GuestHome *awayOf(const ClusterView &view, const Core::GuestView &guest);
const Core::ReplicationView *resourceOf(const ClusterView &view, const Core::ResourceName &name);
} // namespace Gui

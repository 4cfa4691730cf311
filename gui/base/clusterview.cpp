// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/clusterview.h"

#include "core/model/designrisks.h"
#include "core/model/nextfailure.h"
#include "core/model/repairnotices.h"

#include <algorithm>

namespace Gui
{
ClusterView viewOf(const Core::SnapshotPtr &snapshot, const Core::AgeOf &age)
{
    return {snapshot, Core::healthOf(*snapshot, age), Core::guestsOf(*snapshot),
            Core::replicationOf(*snapshot), Core::apartResources(*snapshot)};
}

Core::AgeOf agesOf(const ClusterSource &source)
{
    return [&source](const Core::EvidenceRef &evidence) { return source.age(evidence); };
}

void grow(ClusterView &view, const Core::AgeOf &age)
{
    view.health.nextFailure = Core::nextFailureVerdict(
        view.health.failures, age, Core::openRiskCount(view.health.designRisks));
}

bool needsAssistant(const ClusterView &view)
{
    return std::ranges::count(view.apart, Core::ApartKind::SplitBrain, &Core::Apart::kind) > 0
        || !Core::repairNotices(*view.snapshot).isEmpty();
}

const Core::GuestView *guestOf(const ClusterView &view, int id)
{
    const auto it = std::ranges::find(view.guests, id, &Core::GuestView::id);
    return it == view.guests.end() ? nullptr : &*it;
}

const Core::GuestHome *awayOf(const ClusterView &view, const Core::GuestView &guest)
{
    const auto home = view.homes.constFind(guest.id);
    const bool away = home != view.homes.cend() && home->isAway() && guest.movingTo.isEmpty()
        && guest.hosts == QList<Core::NodeName>{home->now};
    return away ? &*home : nullptr;
}

const Core::ReplicationView *resourceOf(const ClusterView &view, const Core::ResourceName &name)
{
    const auto it = std::ranges::find(view.replication, name, &Core::ReplicationView::name);
    return it == view.replication.end() ? nullptr : &*it;
}
} // namespace Gui

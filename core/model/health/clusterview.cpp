// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/clusterview.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/healthassessment.h"
#include "core/model/health/repairnotices.h"

#include <algorithm>

namespace Core
{
ClusterView viewOf(const SnapshotPtr &snapshot, const AgeOf &age)
{
    const HealthAssessment assessment(*snapshot);
    return {snapshot, assessment.health(*snapshot, {.age = age}), assessment.guests(),
            assessment.replication(), assessment.apart()};
}

bool needsSplitBrainAssistant(const ClusterView &view)
{
    return std::ranges::count(view.apart, DisconnectCause::SplitBrain, &Apart::kind) > 0
        || !repairNotices(*view.snapshot).isEmpty();
}

const GuestView *guestOf(const ClusterView &view, int id)
{
    const auto it = std::ranges::lower_bound(view.guests, id, {}, &GuestView::id);
    return it == view.guests.end() || it->id != id ? nullptr : &*it;
}

const GuestView *guestWithName(const ClusterView &view, const QString &name)
{
    const GuestView *numbered = guestOf(view, name.toInt());
    if (numbered && shortGuestName(numbered->id, numbered->name) == name)
        return numbered;
    return firstOf(view.guests, [&name](const GuestView &guest) {
        return isIdFromGuestName(guest.id) && shortGuestName(guest.id, guest.name) == name;
    });
}

const GuestHome *homeOfDisplacedGuest(const ClusterView &view, const GuestView &guest)
{
    const auto home = view.homes.constFind(guest.id);
    const bool away = home != view.homes.cend() && home->isAway() && guest.movingTo.isEmpty()
        && guest.hosts == QList<NodeName>{home->now};
    return away ? &*home : nullptr;
}

const ReplicationView *resourceOf(const ClusterView &view, const ResourceName &name)
{
    const auto it = std::ranges::find(view.replication, name, &ReplicationView::name);
    return it == view.replication.end() ? nullptr : &*it;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/strandedwrites.h"

#include "core/model/health/replicationjob.h"
#include "core/model/health/savedwrites.h"
#include "core/model/health/zfscopies.h"

#include <algorithm>

namespace Core
{
namespace
{
ObservedLoss lossOfStrandedGuest(ObservedLoss::Kind kind, const StrandedGuest &stranded,
                                 const GuestView &guest)
{
    return {.kind = kind,
            .guest = guest.id,
            .owner = shortGuestName(guest.id, guest.name),
            .node = stranded.mayHaveLostWrites ? stranded.home : stranded.holder,
            .since = stranded.replicatedAt};
}

// The job has run from the node on which the guest never started.
bool isHolderOverwritten(const StrandedGuest &stranded, const ClusterSnapshot &snapshot)
{
    return !stranded.mayHaveLostWrites
        && lastKnownRunOf(stranded.guest, machineOf(snapshot, stranded.home), stranded.holder).last;
}

bool hasHolderLostVolumes(const StrandedGuest &stranded, const ClusterSnapshot &snapshot)
{
    return !stranded.mayHaveLostWrites
        && std::ranges::any_of(zfsCopiesOf(snapshot), [&stranded](const VolumeCopies &volume) {
               return volume.guests.contains(stranded.guest)
                   && volume.on(stranded.holder).isMissing;
           });
}

bool hasSavedCopyOn(const NodeName &node, int guest, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(savedWritesOf(snapshot), [&](const SavedWrites &saved) {
        return saved.guest == guest && saved.node == node;
    });
}
} // namespace

StrandedWrites::News StrandedWrites::observe(const ClusterView &view)
{
    using enum ObservedLoss::Kind;
    const ClusterSnapshot &snapshot = *view.snapshot;
    News news;
    for (const GuestView &guest : view.guests) {
        if (const auto known = m_guests.constFind(guest.id); known != m_guests.cend()) {
            const StrandedGuest &last = *known;
            const bool runs = !guest.hosts.isEmpty();
            const bool isOverwritten = !runs
                && (isHolderOverwritten(last, snapshot) || hasHolderLostVolumes(last, snapshot));
            if (runs && last.cannotStart
                && (last.mayHaveLostWrites || guest.hosts.contains(last.home)))
                news.losses << lossOfStrandedGuest(RanOnOlderCopy, last, guest);
            if (isOverwritten && !hasSavedCopyOn(last.holder, guest.id, snapshot))
                news.losses << lossOfStrandedGuest(Discarded, last, guest);
            if (last.cannotStart && guest.home == last.holder)
                news.returned << last;
            if (runs || isOverwritten)
                m_guests.remove(guest.id);
        }
        if (std::optional<StrandedGuest> now = strandedGuestOf(guest, snapshot)) {
            // The error of HA is cleared before the start that follows it.
            now->cannotStart = now->cannotStart || m_guests.value(guest.id).cannotStart;
            if (!isHolderOverwritten(*now, snapshot))
                m_guests.insert(guest.id, *now);
        }
    }
    return news;
}
} // namespace Core

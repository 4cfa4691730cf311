// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/volumecopies.h"

#include "core/model/health/drbdcopies.h"
#include "core/model/health/zfscopies.h"

namespace Core
{
const NodeCopy &VolumeCopies::on(const NodeName &node) const
{
    return copies[0].node == node ? copies[0] : copies[1];
}

const NodeCopy &VolumeCopies::otherThan(const NodeName &node) const
{
    return copies[0].node == node ? copies[1] : copies[0];
}

CopyStatus VolumeCopies::statusOn(const NodeName &node) const
{
    const NodeCopy &copy = on(node);
    const OwnWrites lacked = otherThan(node).ownWrites;
    if (copy.isMissing)
        return CopyStatus::Missing;
    if (lacked == OwnWrites::None)
        return CopyStatus::Current;
    if (lacked == OwnWrites::Possible)
        return CopyStatus::Unknown;
    return copy.ownWrites == OwnWrites::Certain ? CopyStatus::Diverged : CopyStatus::Older;
}

QList<VolumeCopies> copiesOf(const ClusterSnapshot &snapshot)
{
    return drbdCopiesOf(snapshot) + zfsCopiesOf(snapshot);
}

VolumeCopies copiesForGuest(VolumeCopies volume, const GuestView &guest)
{
    volume.guests = {guest.id};
    volume.areGuestsKnown = true;
    const auto hasChanged = [](const NodeCopy &copy) {
        return copy.amount || (copy.ownWrites == OwnWrites::Certain && !copy.isReadable);
    };
    const NodeName writer = guest.hosts.value(0, guest.home);
    if (volume.isAsynchronous
        || (writer != volume.copies[0].node && writer != volume.copies[1].node))
        return volume;
    const bool isFirst = writer == volume.copies[0].node;
    const NodeCopy &written = volume.copies[isFirst ? 0 : 1];
    NodeCopy &other = volume.copies[isFirst ? 1 : 0];
    // The configuration of a stopped guest may have moved without its data.
    const bool hasRunThere = !guest.hosts.isEmpty() || hasChanged(written) || !hasChanged(other);
    if (hasRunThere && written.servedBy == writer)
        other.ownWrites = OwnWrites::None;
    return volume;
}

QList<AwaitedCopy> awaitedCopiesOf(const GuestView &guest, const QList<VolumeCopies> &copies)
{
    QList<AwaitedCopy> awaited;
    for (const VolumeCopies &whole : copies) {
        if (!guest.hosts.isEmpty() || whole.isAsynchronous || !whole.guests.contains(guest.id))
            continue;
        const VolumeCopies volume = copiesForGuest(whole, guest);
        for (const NodeCopy &copy : volume.copies) {
            const NodeCopy &other = volume.otherThan(copy.node);
            // A node that is away may bring back a disk, which a lost one cannot.
            const bool isBetterThanOther = other.isReadable || (other.isMissing && !copy.isMissing);
            if (copy.ownWrites != OwnWrites::None && !copy.isReadable && isBetterThanOther)
                awaited.append({volume, copy.node});
        }
    }
    return awaited;
}

QStringList ownersOf(const VolumeCopies &volume, const ClusterSnapshot &snapshot)
{
    QStringList names;
    for (const int id : volume.guests)
        names << shortGuestName(id, guestWithId(id, snapshot).value_or(GuestView()).name);
    return names.isEmpty() ? QStringList{volume.volume} : names;
}
} // namespace Core

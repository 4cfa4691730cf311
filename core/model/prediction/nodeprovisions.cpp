// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/nodeprovisions.h"

#include "core/model/facts/freshfacts.h"

#include <QSet>

#include <algorithm>

namespace Core
{
// While a resource is down, LVM can find its volume group on each node's own backing disk.
bool mayUseDrbd(const Machine &node)
{
    return node.providers.contains(u"drbd8")
        && (!node.drbdConfig.value || !node.drbdConfig.value->resources.isEmpty());
}

GuestNeeds needsOfGuest(int guest, const Machine &node)
{
    if (!node.guestNeeds.value)
        return {};
    GuestNeeds needs;
    for (const GuestNeed &need : *node.guestNeeds.value) {
        if (need.guest == guest)
            needs << need;
    }
    return needs;
}

bool providesImage(const Machine &node, const GuestDisk &disk)
{
    const GuestNeeds *needs = freshFact(node, node.guestNeeds);
    return needs && disk.volume.startsWith(u"iso/")
        && needs->contains(GuestNeed{.guest = disk.guest,
                                     .key = disk.slot,
                                     .state = NeedState::Present,
                                     .name = disk.storage + u':' + disk.volume});
}

bool isGroupOnAllNodes(const QString &group, const ClusterSnapshot &snapshot)
{
    QSet<QList<qint64>> layouts;
    for (const NodeName &name : nodesOf(snapshot)) {
        const Machine &node = machineOf(snapshot, name);
        QList<qint64> sizes;
        for (const PhysicalVolume &volume :
             node.physicalVolumes.value.value_or(PhysicalVolumes())) {
            if (volume.group == group && !volume.device.startsWith(u"/dev/drbd"))
                sizes << volume.size.value;
        }
        if (sizes.isEmpty() || mayUseDrbd(node))
            return false;
        std::ranges::sort(sizes);
        layouts << sizes;
    }
    return layouts.size() == 1;
}

std::optional<Bytes> containerMemoryOf(int guest, const Machine &observer)
{
    const PveUsage *usage = freshFact(observer, observer.pveUsage);
    if (!usage || !usage->containerMemory.contains(guest))
        return std::nullopt;
    return usage->containerMemory.value(guest);
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/nodeprovisions.h"

#include "core/base/shortlist.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/health.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
NeedGroup categoryOfNeed(const GuestNeed &need)
{
    static const QRegularExpression drive(
        QStringLiteral(R"(^((ide|sata|scsi|virtio|mp)\d+|rootfs)$)"));
    const bool isFile = need.key == u"hookscript" || need.key == u"cicustom"
        || (need.state != NeedState::Unchecked && need.key.contains(drive));
    return isFile ? NeedGroup::Files : NeedGroup::Devices;
}

bool isUncheckedNeed(const GuestNeed &need)
{
    return need.state == NeedState::Unchecked;
}

// While a resource is down, LVM can find its volume group on each node's own backing disk.
bool mayUseDrbd(const Machine &node)
{
    return node.providers.contains(u"drbd8")
        && (!node.drbdConfig.value || !node.drbdConfig.value->resources.isEmpty());
}
} // namespace

QList<UnmetNeed> unmetNeedsOn(const Machine &node, int guest, NeedGroup group)
{
    const Observed<GuestNeeds> &needs = node.guestNeeds;
    if (needs.error)
        return {{Fate::Unknown, needs.error->what, needs.evidence}};
    if (!needs.value) // Proxmox VE 3, or an older recording
        return {};
    QList<UnmetNeed> unmet;
    QStringList unchecked;
    for (const GuestNeed &need : *needs.value) {
        if (need.guest != guest || categoryOfNeed(need) != group)
            continue;
        if (need.state == NeedState::Unchecked) {
            unchecked << need.key;
        } else if (need.state == NeedState::Missing) {
            unmet << UnmetNeed{Fate::StaysDown,
                               Message::tr("%1 (%2) is missing or unusable on %3",
                                           {need.name, need.key, node.name.text()}),
                               needs.evidence};
        } else if (need.state == NeedState::Shared) {
            if (const auto inactive = inactiveStorageOn(node, need.name.section(u':', 0, 0)))
                unmet << *inactive;
        }
    }
    unchecked.removeDuplicates();
    if (!unchecked.isEmpty())
        unmet << UnmetNeed{
            Fate::Unknown,
            Message::tr("settings unchecked on %1: %2", {node.name.text(), shortList(unchecked)}),
            needs.evidence};
    return unmet;
}

bool providesDevice(const Machine &node, int guest, const QString &key)
{
    const GuestNeeds *needs = freshFact(node, node.guestNeeds);
    return needs && std::ranges::any_of(*needs, [&](const GuestNeed &need) {
               return need.guest == guest && need.key == key && need.state == NeedState::Present;
           });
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

bool hasUncheckedSettings(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(snapshot.machines, [](const Machine &node) {
        return node.guestNeeds.value
            && std::ranges::any_of(*node.guestNeeds.value, isUncheckedNeed);
    });
}

Verdict failoverWithoutUncheckedSettings(ClusterSnapshot snapshot)
{
    for (Machine &node : snapshot.machines) {
        if (node.guestNeeds.value)
            node.guestNeeds.value->removeIf(isUncheckedNeed);
    }
    const auto zeroAge = [](const EvidenceRef &) { return std::chrono::milliseconds(0); };
    return healthOf(snapshot, zeroAge).nextFailure;
}

std::optional<UnmetNeed> inactiveStorageOn(const Machine &node, const QString &storage)
{
    const PveUsage *usage = freshFact(node, node.pveUsage);
    if (!usage || usage->activeStorages.isEmpty() || usage->activeStorages.contains(storage))
        return std::nullopt;
    return UnmetNeed{Fate::StaysDown,
                     Message::tr("storage %1 is not active on %2", {storage, node.name.text()}),
                     node.pveUsage.evidence};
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

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/resourceuse.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/pacemakerdependencies.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
bool isDevice(const QString &path, const ResourceName &resource, int minor)
{
    const QString byResource = QStringLiteral("/dev/drbd/by-res/") + resource.text();
    return path == QStringLiteral("/dev/drbd%1").arg(minor)
        || (!resource.isEmpty() && (path == byResource || path.startsWith(byResource + u'/')));
}

// The volume that has this minor on one of the nodes. Its name is empty if no node reports it.
DrbdResource volumeOf(const ClusterSnapshot &snapshot, const ResourceName &resource, int minor)
{
    for (const Machine &machine : snapshot.machines) {
        for (const DrbdResource &reportedVolume :
             machine.drbd.value.value_or(DrbdStatus()).resources) {
            if (reportedVolume.minor == minor && !reportedVolume.name.isEmpty()
                && (reportedVolume.name == resource || nameOf(reportedVolume) == resource))
                return reportedVolume;
        }
    }
    return {};
}

// The volume may have a different minor on each node.
int minorOn(const Machine &machine, const DrbdResource &volume, int minor)
{
    for (const DrbdResource &reportedVolume : machine.drbd.value.value_or(DrbdStatus()).resources) {
        if (!volume.name.isEmpty() && reportedVolume.name == volume.name
            && reportedVolume.volume == volume.volume)
            return reportedVolume.minor;
    }
    return minor;
}

// LVM cannot open the device of a Secondary, so an empty result there proves nothing.
bool canRead(const Machine &machine, int minor)
{
    const DrbdStatus *drbd = freshFact(machine, machine.drbd);
    return drbd && firstOf(drbd->resources, [minor](const DrbdResource &reportedVolume) {
               return reportedVolume.minor == minor && reportedVolume.role == Role::Primary;
           });
}

void addVolumeGroups(ResourceUse &use, const ClusterSnapshot &snapshot,
                     const ResourceName &resource, int anyMinor)
{
    const DrbdResource requestedVolume = volumeOf(snapshot, resource, anyMinor);
    for (const NodeFact<PhysicalVolumes> &node :
         reportsOfFact(snapshot, &Machine::physicalVolumes)) {
        const int minor = minorOn(node.machine, requestedVolume, anyMinor);
        bool isReadable = canRead(node.machine, minor);
        for (const PhysicalVolume &volume : node.reported) {
            if (!isDevice(volume.device, resource, minor))
                continue;
            isReadable = true;
            if (!volume.group.isEmpty() && !use.groups.contains(volume.group))
                use.groups << volume.group;
        }
        use.groupsKnown = use.groupsKnown || isReadable;
        if (isReadable)
            use.evidence << node.evidence;
    }
    use.groups.sort();
}

void addGuestsWithDisks(ResourceUse &use, const GuestStorage &files, const ResourceName &resource,
                        int minor)
{
    for (const GuestDisk &disk : files.disks) {
        const Storage *storage = firstWith(files.storages, &Storage::id, disk.storage);
        // "local" exists without being configured.
        if (!storage && !disk.storage.isEmpty() && disk.storage != QStringLiteral("local"))
            use.guestsKnown = false;
        const bool below = storage ? use.groups.contains(storage->volumeGroup)
                || (!resource.isEmpty() && linstorResourceOf(disk, *storage) == resource)
                                   : isDevice(disk.volume, resource, minor);
        if (!below)
            continue;
        use.disks << disk;
        if (!use.guests.contains(disk.guest))
            use.guests << disk.guest;
    }
    std::ranges::sort(use.guests);
}

// A volume of a resource with several is named "NAME/NUMBER", but Pacemaker promotes them together.
void addPacemakerGuests(ResourceUse &use, const Machine &node, const PacemakerConfig &config,
                        const ResourceName &volume, int minor)
{
    const ResourceName resource(volume.text().section(u'/', 0, 0));
    const auto isOnResource = [&](const QString &device) {
        return isDevice(device, resource, minor) || use.groups.contains(device.section(u'/', 2, 2));
    };
    const auto isOnDrbd = [](const QString &device) { return device.startsWith(u"/dev/drbd"); };
    bool areAllTraced = true;
    for (const Vm &guest : node.vms.value.value_or(QList<Vm>())) {
        const QStringList devices = devicesUnder(guest.name.text(), config);
        const QString agent = config.resources.value(guest.name.text()).agent;
        if (std::ranges::any_of(devices, isOnResource))
            use.guests << guest.id;
        else if (agent == u"VirtualDomain" || agent == u"Xen")
            areAllTraced = areAllTraced && std::ranges::any_of(devices, isOnDrbd);
    }
    std::ranges::sort(use.guests);
    // Without any constraint or device that leads to the resource, the CIB proves nothing.
    use.guestsKnown = areAllTraced && !use.guests.isEmpty();
    use.evidence << node.pacemakerConfig.evidence;
}
} // namespace

ResourceUse resourceUseOf(const ClusterSnapshot &snapshot, const ResourceName &resource, int minor)
{
    ResourceUse use;
    addVolumeGroups(use, snapshot, resource, minor);
    if (const auto cibs = reportsOfFact(snapshot, &Machine::pacemakerConfig); !cibs.empty())
        addPacemakerGuests(use, cibs.front().machine, cibs.front().reported, resource, minor);
    const std::vector<NodeFact<GuestStorage>> files
        = reportsOfFact(snapshot, &Machine::guestStorage);
    if (files.empty())
        return use;
    use.guestsKnown = use.groupsKnown;
    use.evidence << files.front().evidence;
    addGuestsWithDisks(use, files.front().reported, resource, minor);
    return use;
}

bool becomesPrimary(const ClusterSnapshot &snapshot, const NodeName &node,
                    const ResourceName &resource)
{
    if (!kindOf(snapshot).fixedDrbdRoleReason(node, snapshot).isEmpty())
        return true;
    const DrbdStatus *status = freshFact(snapshot, node, &Machine::drbd);
    const DrbdConfig *files = freshFact(snapshot, node, &Machine::drbdConfig);
    const DrbdResourceConfig *own = files ? resourceNamed(*files, resource) : nullptr;
    const DrbdSetting *promotes
        = own ? settingOf(*own, QStringLiteral("options/auto-promote")) : nullptr;
    return status && status->version.startsWith(u'9') && (!promotes || promotes->value != u"no");
}

std::optional<QList<int>> runningGuestsOn(const Machine &machine, const ResourceUse &use)
{
    const RunningGuests *running = freshFact(machine, machine.running);
    if (!running || !use.guestsKnown)
        return std::nullopt;
    QList<int> ids = use.guests;
    ids.removeIf([&](int id) { return !running->ids.contains(id); });
    return ids;
}

std::optional<LogicalVolumes> volumesOn(const Machine &machine, const ResourceUse &use)
{
    const LogicalVolumes *volumes = freshFact(machine, machine.logicalVolumes);
    if (!volumes || !use.groupsKnown)
        return std::nullopt;
    LogicalVolumes found = *volumes;
    found.removeIf([&](const LogicalVolume &item) { return !use.groups.contains(item.group); });
    return found;
}

std::optional<quint64> seqnoOn(const Machine &machine, const QString &group)
{
    const VolumeGroups *groups = freshFact(machine, machine.volumeGroups);
    const VolumeGroup *volumeGroup
        = groups ? firstWith(*groups, &VolumeGroup::name, group) : nullptr;
    return volumeGroup ? std::optional(volumeGroup->seqno) : std::nullopt;
}
} // namespace Core

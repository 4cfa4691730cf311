// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setupdisks.h"

#include <cstdlib>

namespace Lab
{
namespace
{
// The resource of /dev/drbdN, if this node may write to it.
Resource *writableDevice(const Call &call, const std::string &path)
{
    Resource *resource = path.starts_with("/dev/drbd")
        ? call.simulation.changeWorld().resource("r" + path.substr(9))
        : nullptr;
    return resource && resource->side(call.node).role == Role::Primary ? resource : nullptr;
}
} // namespace

// "-s /dev/sdb unit MiB mklabel gpt mkpart NAME START END..."
Answer parted(const Call &call)
{
    if (call.at(1) != "/dev/sdb" || !call.has("mklabel") || !call.has("MiB"))
        return {1, {}, "parted: only a new label on /dev/sdb, in MiB, is known here\n"};
    if (!call.world().resources.empty())
        return {1, {}, "Error: Partition(s) on /dev/sdb are being used.\n"};
    auto &partitions = call.simulation.changeWorld().node(call.node).installed.partitions;
    partitions.clear();
    for (std::size_t i = 0; i < call.arguments.size(); ++i) {
        if (call.at(i) != "mkpart")
            continue;
        const std::uint64_t start = std::strtoull(call.at(i + 2).c_str(), nullptr, 10) << 10;
        const std::uint64_t end = std::strtoull(call.at(i + 3).c_str(), nullptr, 10) << 10;
        if (start >= end || end >= dataDiskKiB)
            return {1,
                    {},
                    "Error: The location " + call.at(i + 3)
                        + " is outside of the device /dev/sdb.\n"};
        partitions.emplace_back(call.at(i + 1), end - start);
    }
    return {};
}

Answer wipefs(const Call &call)
{
    if (!call.has("-n") || !call.has("/dev/sdb"))
        return {1, {}, "wipefs: only -n on /dev/sdb is known here\n"};
    return {0, call.self().installed.partitions.empty() ? "" : "0x200,,,gpt\n", {}};
}

// "-p -o value -s TYPE|PART_ENTRY_NAME /dev/sdbN"
Answer blkid(const Call &call)
{
    int number = 0;
    for (const auto &[name, kib] : call.self().installed.partitions) {
        if (!call.has("/dev/sdb" + std::to_string(++number)))
            continue;
        if (call.has("PART_ENTRY_NAME"))
            return {0, name + "\n", {}};
        const Resource *resource = call.world().resource("r" + std::to_string(number));
        return {
            0, resource && resource->side(call.node).backing == Backing::Good ? "drbd\n" : "", {}};
    }
    return {2, {}, {}};
}

Answer lsblk(const Call &call)
{
    std::uint64_t kib = call.world().bare ? dataDiskKiB : 0;
    for (const Resource &resource : call.world().resources)
        kib += call.world().bare ? 0 : resource.backingKiB();
    return {0, "sda disk 536870912000\nsdb disk " + std::to_string(kib << 10) + "\n", {}};
}

Answer pvcreate(const Call &call)
{
    const Resource *resource = writableDevice(call, call.first());
    if (!resource || !resource->volumeGroup.empty())
        return {5, {}, "  Can't initialize physical volume \"" + call.first() + "\"\n"};
    return {0, "  Physical volume \"" + call.first() + "\" successfully created\n", {}};
}

Answer vgcreate(const Call &call)
{
    Resource *resource = writableDevice(call, call.at(1));
    if (!resource || !resource->volumeGroup.empty())
        return {5,
                {},
                "  Unable to add physical volume '" + call.at(1) + "' to volume group '"
                    + call.first() + "'.\n"};
    resource->volumeGroup = call.first();
    return {0, "  Volume group \"" + call.first() + "\" successfully created\n", {}};
}

// "add drbdN --type lvm --vgname GROUP --shared 1"
Answer pvesm(const Call &call)
{
    Resource *resource = writableDevice(call, "/dev/" + call.at(1));
    if (call.first() != "add" || !resource || valueOf(call.arguments, "--shared") != "1"
        || valueOf(call.arguments, "--vgname") != resource->volumeGroup)
        return {255, {}, "pvesm: only adding the shared group of drbdN is known here\n"};
    if (resource->inStorageConfig || !call.self().view.quorate)
        return {255, {}, "create storage failed\n"};
    resource->inStorageConfig = true;
    return {};
}
} // namespace Lab

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands.h"

#include "setupcommands.h"

#include <cstdlib>

namespace Lab
{

namespace
{

// Resolves "/dev/drbd1vg/vm-100-disk-1" to the resource that holds its group, and the volume name.
std::pair<Resource *, std::string> volumeAt(const Call &call, const std::string &path)
{
    const std::size_t slash = path.find('/', 5);
    for (Resource &resource : call.simulation.changeWorld().resources) {
        if (slash != std::string::npos && path.substr(5, slash - 5) == resource.volumeGroup)
            return {&resource, path.substr(slash + 1)};
    }
    return {nullptr, {}};
}

Answer noSuchVolume(const std::string &path)
{
    return {1, {}, "dd: opening `" + path + "': No such file or directory\n"};
}

// The backing disk, or the DRBD device above it, which only a Primary can open.
const Resource *diskAt(const Call &call, const std::string &path)
{
    for (const Resource &resource : call.world().resources) {
        const bool above = path == "/dev/drbd" + std::to_string(resource.minor)
            && resource.side(call.node).role == Role::Primary;
        if (above || path == resource.backingDisk)
            return &resource;
    }
    return nullptr;
}

std::uint64_t diskKiB(const Resource &resource, const std::string &path)
{
    return path == resource.backingDisk ? resource.backingKiB() : resource.sizeKiB;
}

Answer contentOf(std::uint64_t kib, const std::string &name, std::uint64_t mark)
{
    return {0,
            stringPrintf("%llu %s %016llx\n", static_cast<unsigned long long>(kib) * 1024,
                         name.c_str(), static_cast<unsigned long long>(mark)),
            {}};
}

} // namespace

// The lab's dd program handles the files and calls this for devices. "DEVICE" returns the size in
// bytes, a name and the mark of the content. "of=/dev/GROUP/VOLUME MARK" gives the volume that
// content.
Answer dd(const Call &call)
{
    const bool writes = call.first().starts_with("of=");
    const std::string path = writes ? call.first().substr(3) : call.first();
    if (const Resource *disk = writes ? nullptr : diskAt(call, path))
        return contentOf(diskKiB(*disk, path), path.substr(5), markOf(disk->side(call.node).group));
    const auto [resource, name] = volumeAt(call, path);
    if (!resource)
        return noSuchVolume(path);
    if (writes) {
        const std::uint64_t mark = std::strtoull(call.at(1).c_str(), nullptr, 16);
        return call.simulation.replication().overwrite(*resource, call.node, name, mark)
            ? Answer{}
            : noSuchVolume(path);
    }
    const LogicalVolume *volume = visibleVolumeGroup(*resource, call.node).find(name);
    if (!volume || !resource->side(call.node).active.count(name))
        return noSuchVolume(path);
    return contentOf(volume->sizeKiB, name, volume->mark);
}

Answer blockdev(const Call &call)
{
    if (call.first() != "--getsize64")
        return {1, {}, "blockdev: Unknown command: " + call.first() + "\n"};
    const std::string path = call.at(1);
    if (isQuorumLun(call, path))
        return {0, "12582912\n", {}};
    if (const Resource *disk = diskAt(call, path))
        return {0, std::to_string(diskKiB(*disk, path) * 1024) + "\n", {}};
    const Answer volume = dd({call.simulation, call.node, {path}});
    if (volume.exit != 0)
        return {1, {}, path + ": No such file or directory\n"};
    return {0, volume.out.substr(0, volume.out.find(' ')) + "\n", {}};
}

} // namespace Lab

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace Lab
{

struct Resource;

constexpr std::uint64_t extentKiB = 4096;

// A logical volume as one side's disk has it. Its content is a mark, a new one with each write:
// two sides with the same mark hold the same bytes.
struct LogicalVolume {
    std::string name;
    std::uint64_t sizeKiB = 0;
    std::string tag;
    std::uint64_t writtenKiB = 0; // by anybody, since the laboratory began
    std::uint64_t mark = 0;
    std::uint64_t aloneKiB = 0; // written while the other side did not get it
    char type = '-'; // the first letter of lv_attr: s snapshot, o origin, t thin pool, V thin

    friend bool operator==(const LogicalVolume &, const LogicalVolume &) = default;
};

// LVM's meta data lie on the replicated device: each side has a copy of its own.
struct VolumeGroup {
    int seqno = 7;
    std::vector<LogicalVolume> volumes;

    LogicalVolume *find(const std::string &name);
    const LogicalVolume *find(const std::string &name) const;
};

// "vm-100-disk-1", the volume of a guest.
std::string volumeOf(int vmid, int disk = 1);
// A new disk of a guest, with content that no other volume has.
LogicalVolume guestVolume(int vmid, const std::string &name, int sizeGiB);
// The mark of a whole disk: it changes with every volume and with LVM's metadata.
std::uint64_t markOf(const VolumeGroup &group);
// Changes the content. The salt is the write's own: from the same content, it makes the same again.
void writeTo(LogicalVolume &volume, std::uint64_t kib, std::uint64_t salt);
// The copy that a node reads: its own, or its peer's while its disk is not good.
const VolumeGroup &groupSeen(const Resource &resource, int node);
std::uint64_t freeKiB(const Resource &resource, int node);

} // namespace Lab

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/drbdlog.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr quint64 justCreated = 4; // UUID_JUST_CREATED: new metadata, never connected
constexpr size_t current = 0;
constexpr size_t bitmap = 1;

std::array<quint64, 4> uuidsWithoutRoleBit(const DrbdGeneration &side)
{
    std::array<quint64, 4> ids = side.uuids;
    for (quint64 &id : ids)
        id &= ~quint64(1);
    return ids;
}

bool isUnused(quint64 id)
{
    return id == 0 || id == justCreated;
}

// Whether `ancestor`, the other side's current generation, is an earlier generation of this side.
bool descendsFrom(const std::array<quint64, 4> &side, quint64 ancestor)
{
    return std::find(side.begin() + bitmap, side.end(), ancestor) != side.end();
}
} // namespace

QList<DrbdLogEntry> logEntriesForResource(const ResourceName &resource, int minor,
                                          const DrbdLog &log)
{
    QList<DrbdLogEntry> entries = log.entries;
    entries.removeIf([&](const DrbdLogEntry &entry) {
        return entry.minor >= 0 ? entry.minor != minor
                                : entry.resource.isEmpty() || entry.resource != resource;
    });
    return entries;
}

std::optional<Bytes> outOfSyncBytesOf(const DrbdLogEntry &entry)
{
    constexpr quint64 most = quint64(1) << 50; // far beyond any disk
    return entry.bits ? std::optional(Bytes{qint64(std::min(*entry.bits, most)) * 4096})
                      : std::nullopt;
}

Ancestry generationRelation(const DrbdGeneration &first, const DrbdGeneration &second)
{
    const std::array<quint64, 4> a = uuidsWithoutRoleBit(first);
    const std::array<quint64, 4> b = uuidsWithoutRoleBit(second);
    if (isUnused(a[current]) || isUnused(b[current]))
        return Ancestry::Unknown;
    if (a[current] == b[current])
        return Ancestry::Same;
    if (descendsFrom(a, b[current]))
        return Ancestry::FirstIsNewer;
    if (descendsFrom(b, a[current]))
        return Ancestry::SecondIsNewer;
    const bool common = std::any_of(a.begin() + bitmap, a.end(), [&b](quint64 id) {
        return !isUnused(id) && descendsFrom(b, id);
    });
    return common ? Ancestry::Diverged : Ancestry::Unrelated;
}
} // namespace Core

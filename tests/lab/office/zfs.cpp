// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/zfs.h"

#include <algorithm>

namespace Lab::Office
{
void createVolumes(Host host, const GuestConfig &guest)
{
    auto size = guest.disksGiB.begin();
    for (const std::string &name : guest.volumes())
        host.local().pool.volumes[name].sizeGiB = *size++;
}

Snapshot &takeSnapshot(Host host, const std::string &volume, const std::string &name)
{
    Volume &source = host.local().pool.volumes.at(volume);
    source.snapshots.push_back({name, host.world().chance.next(), host.wall(), source.writes});
    return source.snapshots.back();
}

const Snapshot *findSnapshot(const Volume &volume, const std::string &name)
{
    const auto found = std::ranges::find(volume.snapshots, name, &Snapshot::name);
    return found == volume.snapshots.end() ? nullptr : &*found;
}

bool isJobSnapshot(const Snapshot &snapshot)
{
    return snapshot.name.starts_with("__replicate_") && !snapshot.name.ends_with("-saved__");
}

const Snapshot *commonSnapshot(Host host, const std::string &volume)
{
    const std::map<std::string, Volume> &theirs = host.peer().local().pool.volumes;
    const Snapshot *newest = nullptr;
    for (const Snapshot &snapshot : host.local().pool.volumes.at(volume).snapshots) {
        if (theirs.contains(volume)
            && std::ranges::count(theirs.at(volume).snapshots, snapshot.guid, &Snapshot::guid) > 0)
            newest = &snapshot;
    }
    return newest;
}

void sendVolume(Host host, const std::string &volume)
{
    Volume &copy = host.peer().local().pool.volumes[volume] = host.local().pool.volumes.at(volume);
    copy.writes = copy.snapshots.back().writes;
}

Time transferTime(Host host, const std::string &volume)
{
    constexpr long long bytesPerMillisecond = 400'000;
    const Volume &source = host.local().pool.volumes.at(volume);
    const Snapshot *base = commonSnapshot(host, volume);
    return 1s
        + Time{(base ? bytesWritten(source.writes, base->writes) : usedBytes(source))
               / bytesPerMillisecond};
}

std::string transferError(Host host)
{
    const Pool &target = host.peer().local().pool;
    if (!host.reachesPeer())
        return "ssh: connect to host " + host.peer().machine().drbdAddress
            + " port 22: No route to host";
    if (target.suspended || host.local().pool.suspended)
        return "cannot open 'rpool': pool I/O is currently suspended";
    return target.full ? "cannot receive new filesystem stream: out of space" : "";
}

long long bytesWritten(const Writes &writes, const Writes &since)
{
    constexpr long long bytesPerWrite = 256LL * 1024;
    long long count = 0;
    for (const auto &[run, number] : writes)
        count += number - (since.contains(run) ? since.at(run) : 0);
    return count * bytesPerWrite;
}

long long usedBytes(const Volume &volume)
{
    return volume.sizeGiB * (400LL << 20);
}

long long poolBytes(const Pool &pool)
{
    return static_cast<long long>(pool.sizeGiB) << 30;
}

long long allocatedBytes(const Pool &pool)
{
    long long used = 6LL << 30;
    for (const auto &[name, volume] : pool.volumes)
        used += usedBytes(volume);
    if (pool.saved) {
        for (const auto &[name, volume] : *pool.saved)
            used += usedBytes(volume);
    }
    return pool.full ? poolBytes(pool) : used;
}

void beginResilver(Host host)
{
    host.local().pool.mirror = Mirror::Resilvering;
    host.local().pool.replacedAt = host.now();
}

const char *poolHealth(const Pool &pool)
{
    if (pool.suspended)
        return "SUSPENDED";
    return pool.mirror == Mirror::Degraded || pool.mirror == Mirror::Resilvering ? "DEGRADED"
                                                                                 : "ONLINE";
}

void tickPool(Host host)
{
    Pool &pool = host.local().pool;
    if (pool.mirror == Mirror::Resilvering && host.now() - pool.replacedAt >= resilverTime)
        pool.mirror = Mirror::Resilvered;
}
} // namespace Lab::Office

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/parsejsonzfs.h"

namespace Ctl
{
void writePoolMembers(JsonWriter &json, const Core::ZfsPool &pool)
{
    const std::optional<Core::ZfsSpace> &space = pool.space;
    json.members({{"name", pool.name},
                  {"health", orNull(pool.health)},
                  {"usedBytes", space ? std::optional(space->used) : std::nullopt},
                  {"freeBytes", space ? std::optional(space->available) : std::nullopt}});
}

void writeReportMembers(JsonWriter &json, const Core::ZfsPoolReport &report)
{
    const auto writeDisk = [](JsonWriter &to, const Core::ZfsDisk &disk) {
        to.object({{"name", disk.name},
                   {"state", disk.state},
                   {"readErrors", disk.readErrors},
                   {"writeErrors", disk.writeErrors},
                   {"checksumErrors", disk.checksumErrors}});
    };
    json.members({{"disks", listOf(report.disks, writeDisk)},
                  {"scan", orNull(word(report.scan))},
                  {"scannedAt", report.scannedAt},
                  {"scanPercent", report.scanPercent},
                  {"hasDataErrors", report.hasDataErrors},
                  {"damagedVmids", report.damagedGuests}});
}

void write(JsonWriter &json, const Core::ZfsPools &pools)
{
    json.key("pools");
    json.array(pools, [](JsonWriter &to, const Core::ZfsPool &pool) {
        to.beginObject();
        writePoolMembers(to, pool);
        to.endObject();
    });
}

void write(JsonWriter &json, const Core::ZfsReplicas &replicas)
{
    json.key("replicas");
    json.array(replicas, [](JsonWriter &to, const Core::ZfsReplica &replica) {
        to.object({{"vmid", replica.guest}, {"replicaAt", replica.takenAt}});
    });
}
} // namespace Ctl

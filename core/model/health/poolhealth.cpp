// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/poolhealth.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/poolreport.h"
#include "core/model/health/problemverdict.h"
#include "core/model/health/verdicts.h"

#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
constexpr int nearlyFullPercent = 90;
constexpr qint64 fullBelowBytes = 1LL << 30; // or 1 % of a smaller pool

bool acceptsIo(const ZfsPool &pool)
{
    return pool.health == u"ONLINE" || pool.health == u"DEGRADED";
}

PoolState stateOfPool(const ZfsPool &pool)
{
    if (!acceptsIo(pool))
        return PoolState::Unavailable;
    if (pool.space) {
        const qint64 size = pool.space->used.value + pool.space->available.value;
        if (pool.space->available.value <= std::min(fullBelowBytes, size / 100))
            return PoolState::Full;
    }
    if (pool.health == u"DEGRADED")
        return PoolState::Degraded;
    if (!pool.space)
        return PoolState::Unknown;
    return usedPercentOf(*pool.space) >= nearlyFullPercent ? PoolState::NearlyFull
                                                           : PoolState::Healthy;
}

Message unknownPoolReason(const Machine &node)
{
    if (!isMachineReachable(node))
        return Message::tr("%1 is unreachable", {node.name.text()});
    if (node.zfsPools.error)
        return node.zfsPools.error->what;
    if (!node.zfsPools.value)
        return Message::tr("%1 has not reported its pools yet", {node.name.text()});
    if (node.zfsReports.error)
        return node.zfsReports.error->what;
    if (!node.zfsReports.value)
        return Message::tr("“zpool status” has not been read on %1 yet", {node.name.text()});
    return Message::tr("its free space was not reported");
}

Message degradedReason(const PoolStatus &status, const Machine &node)
{
    const Message reported = status.report ? degradationDetails(*status.report, node) : Message();
    return reported.isEmpty()
        ? Message::tr("a disk has failed or is missing; see “zpool status %1”", {status.pool.name})
        : reported;
}

Message poolStateDetail(const PoolStatus &status, const Machine &node)
{
    const ZfsPool &pool = status.pool;
    const ZfsSpace space = pool.space.value_or(ZfsSpace());
    switch (status.state) {
    case PoolState::Healthy:
    case PoolState::Resilvering: // these three come from faultsInReport()
    case PoolState::DiskErrors:
    case PoolState::Corrupted:
        break;
    case PoolState::Unknown:
        return unknownPoolReason(node);
    case PoolState::NearlyFull:
        return Message::tr("%1 free; replication stops when the pool is full", {space.available});
    case PoolState::Degraded:
        return degradedReason(status, node);
    case PoolState::NotImported:
        return Message::tr("guests and replication jobs cannot use it; see “zpool import”");
    case PoolState::Full:
        return Message::tr("%1 free; snapshots and new writes fail", {space.available});
    case PoolState::Unavailable:
        return Message::tr("its state is %1; see “zpool status %2”", {pool.health, pool.name});
    }
    return status.report ? scanSummaryOf(*status.report) : Message();
}

// Completes a status whose state so far comes from the pool's health and free space.
void addPoolFaults(PoolStatus &status, const Machine &node)
{
    const ZfsPoolReports *reports = freshFact(node, node.zfsReports);
    const ZfsPoolReport *report
        = reports ? firstWith(*reports, &ZfsPoolReport::name, status.pool.name) : nullptr;
    if (report) {
        status.report = *report;
        status.faults = faultsInReport(*report, node);
    } else if (status.state == PoolState::Healthy && !node.zfsReports.known()) {
        status.state = PoolState::Unknown;
    }
    if (status.state == PoolState::Degraded) // the reason text already includes the progress
        status.faults.removeIf(
            [](const PoolFault &fault) { return fault.state == PoolState::Resilvering; });
    for (PoolFault &fault : status.faults)
        fault.evidence = {node.zfsReports.evidence};
    PoolFault own{status.state, poolStateDetail(status, node), {node.zfsPools.evidence}};
    if (report || node.zfsReports.error)
        own.evidence << node.zfsReports.evidence;
    if (status.state != PoolState::Healthy)
        status.faults << own;
    if (status.faults.isEmpty()) {
        status.verdict
            = {VerdictState::Ok,
               Message::tr("Pool %1 healthy on %2", {status.pool.name, node.name.text()}),
               own.detail, own.evidence};
        return;
    }
    std::ranges::sort(status.faults, std::ranges::greater(), &PoolFault::state);
    status.state = status.faults.first().state;
    status.verdict = verdictOf(poolProblem(status, status.faults.first()));
}

// The storages with a disk that a job replicates.
QList<Storage> replicatedStorages(const ClusterSnapshot &snapshot)
{
    const std::vector<NodeFact<GuestStorage>> nodes
        = reportsOfFact(snapshot, &Machine::guestStorage);
    if (nodes.empty())
        return {};
    const GuestStorage &files = nodes.front().reported;
    QSet<int> guests;
    for (const GuestReplication &job : files.copies)
        guests << job.guest;
    QList<Storage> storages = files.storages;
    storages.removeIf([&](const Storage &storage) {
        return poolOf(storage).isEmpty() || !firstOf(files.disks, [&](const GuestDisk &disk) {
                   return disk.storage == storage.id && guests.contains(disk.guest)
                       && isReplicable(disk, storage);
               });
    });
    return storages;
}

QList<PoolStatus> poolsOn(const Machine &node, const QList<Storage> &replicated)
{
    const bool isFresh = freshFact(node, node.zfsPools);
    QMap<QString, PoolStatus> pools;
    for (const ZfsPool &pool : node.zfsPools.value.value_or(ZfsPools()))
        pools.insert(pool.name,
                     {node.name, pool, isFresh ? stateOfPool(pool) : PoolState::Unknown});
    for (const Storage &storage : replicated) {
        if (!isEnabledOn(storage, node.name))
            continue;
        const QString name = poolOf(storage);
        if (!pools.contains(name))
            pools.insert(
                name,
                {node.name, {.name = name}, isFresh ? PoolState::NotImported : PoolState::Unknown});
        pools[name].holdsReplicas = true;
    }
    for (PoolStatus &status : pools)
        addPoolFaults(status, node);
    return pools.values();
}

} // namespace

Problem poolProblem(const PoolStatus &status, const PoolFault &fault)
{
    using enum ProblemKind;
    constexpr std::array kinds{None,           PoolUnknown,    PoolResilvering, PoolDiskErrors,
                               PoolNearlyFull, PoolDegraded,   PoolCorrupted,   PoolNotImported,
                               PoolFull,       PoolUnavailable};
    static_assert(kinds.size() == enumWords<PoolState>.size());
    const ProblemKind kind = kinds.at(size_t(fault.state));
    return {.kind = kind,
            .subject = status.pool.name + u'@' + status.node.text(),
            .title = problemTitle(kind, {status.pool.name, status.node.text()}),
            .consequence = fault.detail,
            .evidence = fault.evidence,
            .node = status.node,
            .isPassing = fault.state == PoolState::Resilvering};
}

Message poolStateName(PoolState state)
{
    switch (state) {
    case PoolState::Healthy:
        return Message::tr("Healthy");
    case PoolState::Resilvering:
        return Message::tr("Resilvering");
    case PoolState::DiskErrors:
        return Message::tr("Disk errors");
    case PoolState::Corrupted:
        return Message::tr("Corrupted");
    case PoolState::NearlyFull:
        return Message::tr("Nearly full");
    case PoolState::Degraded:
        return Message::tr("Degraded");
    case PoolState::NotImported:
        return Message::tr("Not imported");
    case PoolState::Full:
        return Message::tr("Full");
    case PoolState::Unavailable:
        return Message::tr("Unavailable");
    case PoolState::Unknown:
        break;
    }
    return Message::tr("Unknown");
}

int usedPercentOf(const ZfsSpace &space)
{
    const qint64 size = space.used.value + space.available.value;
    return size > 0 ? int(100.0 * double(space.used.value) / double(size)) : 100;
}

QString poolOf(const Storage &storage)
{
    return storage.dataset.section(u'/', 0, 0);
}

QList<PoolStatus> poolsOf(const ClusterSnapshot &snapshot)
{
    const QList<Storage> replicated = replicatedStorages(snapshot);
    QList<PoolStatus> pools;
    for (const Machine &node : snapshot.machines) {
        const bool wasQueried = node.zfsPools.value || node.zfsPools.error;
        if (node.kind == MachineKind::Node && (wasQueried || isMachineReachable(node)))
            pools << poolsOn(node, replicated);
    }
    return pools;
}

bool isPoolDown(const Storage &storage, const Machine &node)
{
    const ZfsPools *pools = freshFact(node, node.zfsPools);
    if (!pools || storage.dataset.isEmpty())
        return false;
    const ZfsPool *pool = firstWith(*pools, &ZfsPool::name, poolOf(storage));
    return !pool || !acceptsIo(*pool);
}

bool isPoolFull(const Storage &storage, const Machine &node)
{
    const ZfsPools *pools = freshFact(node, node.zfsPools);
    const ZfsPool *pool = pools ? firstWith(*pools, &ZfsPool::name, poolOf(storage)) : nullptr;
    return pool && stateOfPool(*pool) == PoolState::Full;
}

bool hasDamagedVolume(int guest, const Storage &storage, const Machine &node)
{
    const ZfsPoolReports *reports = freshFact(node, node.zfsReports);
    const ZfsPoolReport *report
        = reports ? firstWith(*reports, &ZfsPoolReport::name, poolOf(storage)) : nullptr;
    return report && report->damagedGuests.contains(guest);
}

QString unavailablePoolOf(int guest, const Machine &node)
{
    const ZfsPools *pools = freshFact(node, node.zfsPools);
    const GuestStorage *files = freshFact(node, node.guestStorage);
    if (!pools || !files || std::ranges::all_of(*pools, acceptsIo))
        return {};
    for (const GuestDisk &disk : files->disks) {
        const Storage *storage = disk.guest == guest
            ? firstWith(files->storages, &Storage::id, disk.storage)
            : nullptr;
        const ZfsPool *pool
            = storage ? firstWith(*pools, &ZfsPool::name, poolOf(*storage)) : nullptr;
        if (pool && !acceptsIo(*pool))
            return pool->name;
    }
    return {};
}

QList<Finding> poolFindings(const ClusterSnapshot &snapshot)
{
    // On a cluster with DRBD, the Data verdict covers DRBD instead of the pools.
    const bool dataCoversPools = replicationOf(snapshot).isEmpty();
    QList<Finding> findings;
    for (const PoolStatus &status : poolsOf(snapshot)) {
        if (status.state <= PoolState::Unknown || (status.holdsReplicas && dataCoversPools))
            continue;
        addFinding(findings, QStringLiteral("zfs.pool"), status.verdict);
        findings.last().about = status.node;
    }
    return findings;
}
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/finding.h"
#include "core/model/health/problem.h"
#include "core/model/health/verdict.h"

// The health of the ZFS pools of Proxmox VE nodes.
namespace Core
{
// From best to worst.
enum class PoolState : quint8 {
    Healthy,
    Unknown,
    Resilvering,
    DiskErrors, // errors on a disk that is still in use
    NearlyFull,
    Degraded,
    Corrupted, // it has permanent data errors
    NotImported, // not imported, although it holds replicated disks
    Full,
    Unavailable // suspended or faulted
};
template <>
inline constexpr auto enumWords<PoolState> = std::array{
    "healthy",  "unknown",   "resilvering",  "disk-errors", "nearly-full",
    "degraded", "corrupted", "not-imported", "full",        "unavailable"};
static_assert(enumWords<PoolState>.size() == size_t(PoolState::Unavailable) + 1);

struct PoolFault {
    PoolState state = PoolState::Unknown;
    Message detail = {};
    QList<EvidenceRef> evidence = {};
};

struct PoolStatus {
    NodeName node;
    ZfsPool pool; // the last known values if the state is Unknown
    PoolState state = PoolState::Unknown;
    bool holdsReplicas = false; // it is the source or the target of a replication job
    Verdict verdict = {}; // its headline contains no numbers
    std::optional<ZfsPoolReport> report = {}; // unset if not reported
    QList<PoolFault> faults = {}; // worst first; the first one determines the state and the verdict
};

Problem poolProblem(const PoolStatus &status, const PoolFault &fault);
Message poolStateName(PoolState state);
int usedPercentOf(const ZfsSpace &space);
QString poolOf(const Storage &storage); // empty unless the storage is a local ZFS storage

// By node, then by name. An unreachable node that was never queried has no entry.
QList<PoolStatus> poolsOf(const ClusterSnapshot &snapshot);
// Whether the node reports that no guest can start from the storage's pool.
bool isPoolDown(const Storage &storage, const Machine &node);
bool isPoolFull(const Storage &storage, const Machine &node);
// Whether that pool has permanent errors in one of the guest's volumes.
bool hasDamagedVolume(int guest, const Storage &storage, const Machine &node);

// A suspended or faulted pool on the node that holds a disk of the guest; empty if there is none.
QString unavailablePoolOf(int guest, const Machine &node);

// The check results for pools that no replication job uses.
QList<Finding> poolFindings(const ClusterSnapshot &snapshot);
} // namespace Core

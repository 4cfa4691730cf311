// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// Compares each replicated ZFS volume with its replica. The two nodes list their volumes at
// different moments, so a listing proves a fault only if no replication has ended since.
namespace Core
{
// ZFS counts metadata as written, and a rollback rewrites the volume's root block.
constexpr Bytes rootBlockWrites{8 * 1024};

// From best to worst. OnlyCopy: the guest's own node lacks the volume.
enum class VolumeState : quint8 { Current, Unknown, Behind, Diverged, Missing, OnlyCopy };
template <>
inline constexpr auto enumWords<VolumeState> = std::array{"current",  "unknown", "behind",
                                                          "diverged", "missing", "only-copy"};
static_assert(enumWords<VolumeState>.size() == size_t(VolumeState::OnlyCopy) + 1);

struct VolumeReplica {
    QString volume; // "tank:vm-100-disk-0"
    NodeName target;
    VolumeState state = VolumeState::Unknown;
    std::optional<QDateTime> takenAt = {}; // the time of the replica's data, by the sender's clock
    std::optional<Bytes> writtenSince = {}; // on the source, which a failover would lose
    // Only on the target, which the next run erases. Unset unless a listing proves the amount.
    std::optional<Bytes> writtenOnTarget = {};
    Message detail = {}; // why it is not current; may be empty
    bool awaitsListing = false; // a new listing of both nodes would settle its state
    bool existsOnTarget = false; // in its last listing

    std::optional<std::chrono::milliseconds> ageAt(const QDateTime &now) const;
};

// Empty if the target's probe does not list volumes. A fault remains while the target is
// unreachable.
QList<VolumeReplica> volumeReplicasOf(const GuestReplication &job, const ClusterSnapshot &snapshot);
// Names a volume of the guest that only its replica has. Empty if there is none.
Message onlyCopyText(int guest, const ClusterSnapshot &snapshot);
Message volumeStateName(VolumeState state);

// The node that has the guest's configuration, and so runs its jobs. Empty if unknown.
NodeName replicationSourceOf(int guest, const ClusterSnapshot &snapshot);
// Whether `node` listed its volumes after the last successful run of a job of `source` had ended.
bool hasListedSinceRun(const Machine &node, const PveReplicationRun &run, const Machine &source);
// Whether the node's tasks show a migration of the guest away from it: running, or completed since.
bool hasMigratedSince(const Machine &node, int guest, const QDateTime &time);
} // namespace Core

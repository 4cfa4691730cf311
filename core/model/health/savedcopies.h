// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// Interprets the repair records of both nodes: unfinished repairs, and saved copies that await a
// decision.
namespace Core
{
// The current revision of every record, by resource and number. For an unreachable node, its last
// report is used.
RepairRecords repairRecordsOf(const ClusterSnapshot &snapshot);
RepairRecords unfinishedRepairs(const ClusterSnapshot &snapshot);

enum class CopyState : quint8 {
    Waiting, // the owner has not run since the repair
    PartlyRestored, // its disks are a mixture of two versions
    Superseded, // the owner has run on other data
};
template <>
inline constexpr auto enumWords<CopyState> = std::array{"waiting", "partly-restored", "superseded"};

struct CopyPart {
    RepairRecord record;
    SavedCopy copy;
    friend bool operator==(const CopyPart &, const CopyPart &) = default;
};

// The saved data of one owner from one node.
struct SavedVersion {
    CopyOwner owner;
    NodeName node; // the node whose data was discarded; it holds the files
    QList<CopyPart> parts = {}; // the latest for each resource; never empty
    QList<CopyPart> olderParts = {};
    CopyState state = CopyState::Waiting;
    Message obstacle = {}; // why Binôme cannot restore it; empty if it can
    Message objection = {}; // why a restore is not recommended; empty if it is
    bool usedSince = false; // the owner has run, or its volumes were written, since the repair

    bool isRecommended() const { return obstacle.isEmpty() && objection.isEmpty(); }
    bool blocksStart() const { return owner.guest > 0 && state != CopyState::Superseded; }
    QList<SavedVolume> volumes() const;
    QDateTime savedAt() const;
    friend bool operator==(const SavedVersion &, const SavedVersion &) = default;
};
QList<SavedVersion> savedVersions(const ClusterSnapshot &snapshot);
bool waitsForSavedCopy(int guest, const ClusterSnapshot &snapshot);

// "2026-03-01 02:14:07", local time. A QDateTime in a Message would be shown without its date.
QString formatLocalDateTime(const QDateTime &time);
// "Guest 101", or the name of the volume.
Message labelOf(const CopyOwner &owner);
// Describes the age of the data that is now on the owner's disks.
Message currentDataAgeText(const SavedVersion &version, const ClusterSnapshot &snapshot);

// Whether the guest runs on any reachable node.
bool isRunningAnywhere(int guest, const ClusterSnapshot &snapshot);
// See SavedCopy::lastStarts and SavedCopy::lastTransition.
QMap<NodeName, qint64> lastStartsOf(int guest, const ClusterSnapshot &snapshot);
qint64 lastTransitionOf(int guest, const ClusterSnapshot &snapshot);
bool hasStartedSince(const QMap<NodeName, qint64> &lastStarts, int guest,
                     const ClusterSnapshot &snapshot);
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/drbdadmstate.h"
#include "core/setup/unuseddisk.h"

// The survey of a node's DRBD volumes for a disk replacement, for DRBD 8.3 to 9. Pure; any thread.
namespace Core
{
enum class BackingKind : quint8 { Other, Disk, Partition, LogicalVolume };

enum class BackingContent : quint8 {
    Data, // holds data, or cannot be proven empty
    Missing, // absent or unreadable
    Blank,
    NewMetadata, // blank except for metadata that has never been synchronized
};

// The data generation identifiers of one replica: current, bitmap and history.
class DataGeneration
{
public:
    DataGeneration() = default;
    // Parses the output of "drbdadm get-gi".
    explicit DataGeneration(const QString &printed);

    QString current() const { return m_uuids.value(0); } // empty if unknown
    bool isJustCreated() const;
    bool hasData() const;
    // Returns true if this generation equals `earlier` or descends from it.
    bool descendsFrom(const DataGeneration &earlier) const;

private:
    QStringList m_uuids;
};

// For a volume that is UpToDate on both nodes, only the fields before `reportsResync` are set, and
// the role is unknown.
struct SurveyedVolume {
    QString target; // for drbdadm: "r0" or "r0/1"
    bool isUp = false;
    DrbdadmState state;
    bool isOnNewDisk = false;
    bool isManagedByLinstor = false;
    bool reportsResync = false; // DRBD 9 does not show a resync in the connection state
    int minor = 0;
    QString backing;
    bool hasInternalMetadata = false;
    DataGeneration generation;
    qint64 backingSize = 0;
    int sectorSize = 0; // sector size of the backing device, or 0 if not reported
    QString file; // empty unless exactly one file defines the resource
    QByteArray fileText; // without the shared secret
    QString pacemakerId; // empty if Pacemaker does not manage the resource

    // Set only for an attached volume.
    qint64 size = 0;
    BackingKind kind = BackingKind::Other;
    bool holdsLvm = false; // also if the label cannot be read

    // Set only for a detached volume.
    BackingContent content = BackingContent::Data;

    QString resource() const { return target.section(u'/', 0, 0); }
    int number() const { return target.section(u'/', 1).toInt(); }
    bool isConnected() const { return state.isReplicating(); }
    bool isDetached() const;
    bool isInSync() const;
    bool isSyncTarget() const;
};

struct NewDisk {
    SurveyedDisk disk;
    QMap<QString, int> blankPartitions; // partition numbers by GPT name
    QString group; // the volume group that it belongs to
};

Setting newDiskSetting();
// Returns the part of a node's survey script that reads its DRBD volumes.
QByteArray volumesSurvey(const SetupNode &node);
QList<SurveyedVolume> surveyedVolumes(const MachineSurvey &survey);
NewDisk surveyedNewDisk(const MachineSurvey &survey);
// The largest logical sector size among the disks of a volume group, or 0 if there is no such
// group.
int groupSectorSize(const MachineSurvey &survey, const QString &group);

// Reads one volume again, for a step that is about to write.
Command volumeQuery(const QString &target);
Expected<SurveyedVolume> parseVolumeQuery(QByteArrayView output);

// An upper bound for the internal metadata of a device of this size.
qint64 drbdMetadataSize(qint64 bytes);
} // namespace Core

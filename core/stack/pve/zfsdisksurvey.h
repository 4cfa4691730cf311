// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/surveyeddisk.h"

// Reads what the replacement of a ZFS disk needs, with resources/node/zfs-disk-survey.sh:
//   vdev DEPTH GUID STATE READ/WRITE/CKSUM NAME    each line of the pool's configuration
//   member PATH DISK PARTITION BOOT-PARTITION SECTORS SECTOR-SIZE
//   candidate DISK                           followed by the facts of probe-disk.sh
namespace Core
{
// The disk of a working member, which the new disk imitates.
struct ModelDisk {
    QString disk;
    int partition = 0; // 0 if ZFS has the whole disk
    int bootPartition = 0; // 0 if there is none
    Bytes neededSize;
    int sectorSize = 0;
};

struct ZfsCandidate {
    SurveyedDisk disk;
    bool isWanted = false; // the user has named it
    bool isInPool = false;
    QString tableGuid;
    bool isInUse = false; // by more than its partitions and their data
};

struct ZfsDiskSurvey {
    QString failedGuid; // empty if no redundant member needs a replacement
    QString failedName;
    // The state and errors of that member. If several have errors but still work, none is chosen,
    // and all are listed.
    MessageList suspects;
    std::optional<ModelDisk> model; // from the same mirror or RAID-Z group
    bool isReplacing = false; // that member already has a replacement
    bool isRootPool = false;
    QList<ZfsCandidate> candidates;
};

// `wanted`: a serial number or a path; may be empty.
Command zfsDiskSurveyCommand(const QString &pool, const QString &wanted);
Expected<ZfsDiskSurvey> parseZfsDiskSurvey(const QByteArray &output, const QString &wanted);
// The GUID of the new disk's partition table. It identifies that disk after an interruption.
QString replacementTableGuid(const QString &failedGuid);
} // namespace Core

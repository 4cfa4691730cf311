// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/repair/volumesurvey.h"

// Determines the steps needed to replace a failed disk. The progress of an interrupted replacement
// is read from the node, so it can be resumed from any workstation. Pure; any thread.
namespace Core
{
struct VolumeReplacement {
    SurveyedVolume failed;
    SurveyedVolume good; // the intact volume on the peer
    QString device; // the backing device after the replacement
    bool reusesBacking = false; // the configured device is ready, so none is created

    qint64 requiredSize() const;
    qint64 requiredMebibytes() const;
    QString partitionName() const;
};

struct DiskReplacement {
    NodeName node; // the node with the failed disk
    NodeName peer;
    QString chosenDisk; // as entered by the user; may be empty
    NewDisk newDisk;
    QList<VolumeReplacement> volumes; // empty if no disk has failed
    BackingKind layout = BackingKind::Other; // layout of the devices to create
    bool initializesDisk = false;

    QList<VolumeReplacement> volumesToCreate() const;
};

// Adds the evidence and the blockers to `report`. The `postponed` resources are left for a later
// plan.
DiskReplacement diskReplacementOf(const SetupState &state, StageReport &report,
                                  const QStringList &postponed = {});

// "group/volume" for /dev/group/volume or /dev/mapper/group-volume; otherwise empty.
QString logicalVolumeOf(const QString &device);
} // namespace Core

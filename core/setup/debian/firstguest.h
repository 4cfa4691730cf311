// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/drbdadmstate.h"
#include "core/setup/stage.h"

// The guest that setup builds on Debian: a libvirt domain on its own DRBD resource, on a logical
// volume. The domain, the resource and the volume all have the guest's name.
namespace Core
{
inline constexpr auto guestVolumeGroup = "binome";
// LVM tags record the progress of a volume, so that a later run never overwrites data.
inline constexpr auto ownVolumeTag = "binome";
inline constexpr auto unsyncedVolumeTag = "binome-new"; // until the first sync has started
inline constexpr auto emptyVolumeTag = "binome-empty"; // until the guest has a disk image
inline constexpr auto copyingVolumeTag = "binome-copying"; // while the image is being written

Setting primariesSetting();

struct FirstGuest {
    explicit FirstGuest(const SetupSpec &spec);

    QString volume() const; // "binome/vm1"
    QString backingDevice() const;
    QString resourceFile() const;
    QString domainFile() const;
    QString drbdId() const; // in Pacemaker
    QString cloneId() const;

    QString name;
    qint64 diskMebibytes = 0;
    qint64 memoryMebibytes = 0;
    QString bridge; // empty if the guest has no network interface
    QString image; // empty if there is no image
    bool migratesLive = true; // both nodes are Primary
    bool isRequested = false; // a disk was chosen
};

// The state of the guest's DRBD resource on one node; Unknown while it is down.
DrbdadmState surveyedReplica(const MachineSurvey &survey);

// Returns the first minor if the resource is missing.
QString drbdDeviceOf(const MachineSurvey &survey);
bool hasVolumeTag(const MachineSurvey &survey, const char *tag);
// Returns the Pacemaker resources with this name, as reported by the first node.
QList<PacemakerResource> surveyedResources(const SetupState &state, const QString &name);
NodeName hostOfGuest(const SetupState &state); // empty if the guest is not running
StageReport notRequestedReport();
} // namespace Core

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/setup/debian/firstguest.h"
#include "core/setup/drbdsteps.h"
#include "core/setup/setupsteps.h"

// The steps that give the first guest its volume, its DRBD resource and their Pacemaker resource.
namespace Core
{
// Keeps the host from activating volumes that a guest creates on its own disk.
Step hideGuestVolumesStep(const NodeName &node, const QByteArray &lvmConf);
QByteArray withGuestVolumesHidden(const QByteArray &lvmConf); // the file that this step writes
Step createGroupStep(const NodeName &node, const QString &disk);
qint64 volumeMebibytes(const FirstGuest &guest); // includes DRBD's metadata
Step createVolumeStep(const NodeName &node, const FirstGuest &guest, qint64 mebibytes);

struct DrbdNumbers {
    int majorVersion = 8;
    int minor = 0;
    int port = 7788;
};
DrbdResourceFile guestResourceFile(const SetupSpec &spec, DrbdNumbers numbers);
// Returns the resource to Secondary for Pacemaker, and records that its first sync has started.
Step demoteAfterSyncStartStep(const SetupSpec &spec);
Step createCloneStep(const SetupSpec &spec);
std::vector<Step> removeStorageSteps(const SetupSpec &spec);

// Adds resources and constraints to the CIB in one change, then waits for `started`.
Step addToCibStep(Message title, const NodeName &on, const QString &xml, const StateTest &started);
// Stops the resource, then deletes it and the constraints that name it.
Step deleteResourceStep(const NodeName &on, const QString &id);
} // namespace Core

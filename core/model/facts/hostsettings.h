// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace Core
{
struct BackingDisk {
    int minor = 0; // the minor of the DRBD device
    QString device;
    int sectorSize = 0; // logical sector size in bytes
    friend bool operator==(const BackingDisk &, const BackingDisk &) = default;
};

// A disk of the replicated storage that a process writes to directly.
struct OpenDisk {
    QString device;
    QString process; // "kvm[1234]"
    friend bool operator==(const OpenDisk &, const OpenDisk &) = default;
};

// The settings of a node's operating system that only take effect at a reboot or a failure.
struct HostSettings {
    QStringList outdatedFenceHandlers; // DRBD handlers that cannot read this Pacemaker's CIB
    QStringList missingFenceHandlers; // configured, but not executable
    QStringList shadowedInterfaces; // the setup's stanza prevents ifupdown from creating these
    QStringList leasedAddresses; // DHCP addresses that corosync or DRBD uses
    QStringList unattendedPackages; // cluster packages that unattended-upgrades may upgrade
    bool libvirtStopsGuests = false; // libvirt-guests is active or enabled beside Pacemaker
    QList<BackingDisk> backingDisks;
    QList<OpenDisk> openDisks;
    QString machineId = {}; // changes with each installation; empty if unknown
    friend bool operator==(const HostSettings &, const HostSettings &) = default;
};
} // namespace Core

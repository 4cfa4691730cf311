// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

// The SBD settings of one node. All timeouts are in seconds.
namespace Core
{
struct SbdDevice {
    QString path;
    int watchdogTimeout = 0;
    int messageWait = 0; // 0 if the header was not read
    QStringList nodes = {}; // those that have a slot
    bool isReadable() const { return messageWait > 0; }
    friend bool operator==(const SbdDevice &, const SbdDevice &) = default;
};

struct SbdStatus {
    bool isRunning = false;
    bool mayReadDevices = true; // only root may
    int watchdogTimeout = 5; // the header of a device takes precedence
    int qdeviceSyncTimeout = 30;
    QList<SbdDevice> devices = {};
    friend bool operator==(const SbdStatus &, const SbdStatus &) = default;
};
} // namespace Core

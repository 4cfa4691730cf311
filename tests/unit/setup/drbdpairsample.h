// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/setupsample.h"

namespace SetupSample
{
// Surveys of two Debian 12 machines with real DRBD 8.4, LVM and libvirt: "disks" before the storage
// stage, "connected" during the first sync, "storage" after it, and "guest" with vm1 on n1.
inline Core::SetupState drbdPair(const char *moment)
{
    using namespace Core;
    const QByteArray profile
        = "{'formatVersion': 1, 'name': 'deb', 'setup': {'guestDisk': '32M', 'guestMemory': '16',"
          " 'guestImage': '/srv/tick.img'}, 'machines': ["
          "{'name': 'n1', 'address': '10.77.0.11', 'bmc': 'ADMIN@10.77.0.21',"
          " 'setup': {'replicationAddress': '10.78.0.11/24', 'disk': '/dev/ubdb'}},"
          "{'name': 'n2', 'address': '10.77.0.12', 'bmc': 'ADMIN@10.77.0.22',"
          " 'setup': {'replicationAddress': '10.78.0.12/24', 'disk': '/dev/ubdb'}}]}";
    SetupState state{
        profileFromJson(QByteArray(profile).replace('\'', '"')).and_then(setupSpecOf).value()};
    const QByteArray name = QByteArray("drbd-") + moment;
    for (const NodeName &node : {n1, n2})
        state.add(node, CommandOutput{.exitCode = 0, .out = captured(name.constData(), node)},
                  QDateTime::fromSecsSinceEpoch(0));
    return state;
}
} // namespace SetupSample

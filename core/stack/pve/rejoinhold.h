// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

// HA restarts a guest in place if its node is back within a minute or two. During a drill, this
// drop-in delays corosync at the next boot until the file is removed. It removes itself after five
// minutes.
namespace Core::RejoinHold
{
inline const QString path
    = QStringLiteral("/etc/systemd/system/corosync.service.d/binome-drill.conf");
inline const QString unit = QStringLiteral(R"([Service]
TimeoutStartSec=400
ExecStartPre=-/usr/bin/timeout 300 /bin/sh -c 'while test -e %1; do sleep 1; done'
ExecStartPre=-/bin/rm -f %1
)")
                                .arg(path);
} // namespace Core::RejoinHold

// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/drbdlog.h"

#include <QByteArrayView>

namespace Core
{
// Parses a first line "now EPOCH OFFSET UPTIME" (`date '+%s %z'` and the seconds of /proc/uptime),
// which supplies the year, zone and boot time of the timestamps, then lines of the kernel log or
// dmesg. Lines that are not DRBD's or have no DrbdLogKind are skipped. DRBD's prefixes are "drbd0:
// " (8.0), "block drbd0: " (8.3), "drbd RES/VOL drbd0: " (8.4), the same with a peer (9), and "drbd
// RES: " for a whole connection. Fails with ParseFailed if the first line is missing.
Expected<DrbdLog> parseDrbdLog(QByteArrayView text);
} // namespace Core

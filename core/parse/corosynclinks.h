// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/corosync.h"
#include "core/model/facts/linkstats.h"

#include <QByteArrayView>

namespace Core
{
// `corosync-cfgtool -n` of corosync 3.1, or `-s` of any release; 2.4 and 3.0 have only `-s`.
Expected<CorosyncLinks> parseCfgtool(QByteArrayView text);
// Like parseCfgtool(), but omits unreachable peers, which only `-s` lists.
Expected<CorosyncLinks> parseReachablePeers(QByteArrayView text);
// `corosync-cmapctl -m stats stats.knet.node` of corosync 3. The result has no links if corosync
// keeps no statistics, as with the transports of corosync 2.
Expected<CorosyncLinkStats> parseLinkStats(QByteArrayView text);
} // namespace Core

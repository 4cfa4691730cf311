// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/poolhealth.h"

// The pool health details from `zpool status`.
namespace Core
{
// Data errors, disk errors and resilvering, none of which changes the state ONLINE.
QList<PoolFault> faultsInReport(const ZfsPoolReport &report, const Machine &node);
// Empty if the report names no failed disk and no resilver.
Message degradationDetails(const ZfsPoolReport &report, const Machine &node);
// ZFS lists a disk that it cannot find by an internal number, which tells nobody where it is.
bool isMissingDisk(const ZfsDisk &disk);
// Its serial number and size. Both are empty if SMART reports no such disk.
SmartDisk smartDiskOf(const ZfsDisk &disk, const Machine &node);
// "last scrub: 00:58", "resilvering, 34 % done"; empty if no scan is reported.
Message scanSummaryOf(const ZfsPoolReport &report);
} // namespace Core

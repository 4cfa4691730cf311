// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/drbdsteps.h"
#include "core/setup/setupsteps.h"

// The files of the replicated storage. Pure; any thread.
namespace Core::Pve3
{
Setting drbdPolicySetting();
bool usesDrbdFencing(const SetupSpec &spec);

// r1 or r2, in the syntax of DRBD 8.3, which 8.4 also reads. `disks` has the disk of each node.
DrbdResourceFile resourceFile(const SetupSpec &spec, int number,
                              const QMap<NodeName, QString> &disks);
// Returns the fence-peer handler script for the node.
NewFile fenceHandler(const SetupSpec &spec, const NodeName &node);
// lvm.conf with both partitions of the disk hidden. Empty if the file is not understood.
QByteArray withHiddenPartitions(const QByteArray &lvmConf, const QString &disk);
} // namespace Core::Pve3

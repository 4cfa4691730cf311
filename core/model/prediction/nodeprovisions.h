// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// Whether a Proxmox VE node provides the storages, files and devices of a guest.
namespace Core
{
// According to the node's last report.
GuestNeeds needsOfGuest(int guest, const Machine &node);
// Whether the node has its own copy of a CD image.
bool providesImage(const Machine &node, const GuestDisk &disk);
bool mayUseDrbd(const Machine &node);
// Whether all nodes see a volume group of this name and size, on disks that DRBD does not use.
bool isGroupOnAllNodes(const QString &group, const ClusterSnapshot &snapshot);
// The memory that a running container uses. Its configured memory is only a limit.
std::optional<Bytes> containerMemoryOf(int guest, const Machine &observer);
} // namespace Core

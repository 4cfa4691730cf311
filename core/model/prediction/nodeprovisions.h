// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/verdict.h"
#include "core/model/prediction/prediction.h"

// Whether a Proxmox VE node provides the storages, files and devices of a guest.
namespace Core
{
enum class NeedGroup : quint8 { Files, Devices };

struct UnmetNeed {
    Fate fate = Fate::Unknown;
    Message why;
    EvidenceRef evidence;
};

// Keys that cannot be checked count as devices.
QList<UnmetNeed> unmetNeedsOn(const Machine &node, int guest, NeedGroup group);
bool providesDevice(const Machine &node, int guest, const QString &key);
// Whether the node has its own copy of a CD image.
bool providesImage(const Machine &node, const GuestDisk &disk);
bool hasUncheckedSettings(const ClusterSnapshot &snapshot);
// The Failover verdict without the settings that cannot be checked, which would keep it unknown
// permanently.
Verdict failoverWithoutUncheckedSettings(ClusterSnapshot snapshot);
// Returns nullopt if the storage is active, or if the node does not report its storages.
std::optional<UnmetNeed> inactiveStorageOn(const Machine &node, const QString &storage);
// Whether all nodes see a volume group of this name and size, on disks that DRBD does not use.
bool isGroupOnAllNodes(const QString &group, const ClusterSnapshot &snapshot);
// The memory that a running container uses. Its configured memory is only a limit.
std::optional<Bytes> containerMemoryOf(int guest, const Machine &observer);
} // namespace Core
